"""Opens the HTML reports of `sidestep check` in Chromium and checks what it draws, in light and in
dark colours, on a desk and on a phone.

    report_test.py SIDESTEP
"""

import base64
import html
import itertools
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
import urllib.parse

ROOT = pathlib.Path(__file__).resolve().parents[3]
SIDESTEP = os.path.abspath(sys.argv.pop(1)) if len(sys.argv) > 1 else "sidestep"
PHONE = 360
DESK = 1100
# Writes what the browser has drawn into an element of its own.
MEASURE = """<script>
const box = (e) => {
  const { left, top, right, bottom } = e.getBoundingClientRect();
  return { left, top, right, bottom };
};
const light = (colour) => {
  const part = (c) => (c /= 255) <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
  const [r, g, b] = colour.match(/[\\d.]+/g).map(Number);
  return 0.2126 * part(r) + 0.7152 * part(g) + 0.0722 * part(b);
};
const ground = (e) => {
  const colour = getComputedStyle(e).backgroundColor;
  return colour === "rgba(0, 0, 0, 0)" ? ground(e.parentElement) : colour;
};
const contrast = (e) => {
  const both = [light(getComputedStyle(e).color), light(ground(e))];
  return (Math.max(...both) + 0.05) / (Math.min(...both) + 0.05);
};
const all = (e, selector) => [...e.querySelectorAll(selector)];
const timeLine = (svg) => [svg.closest("details").querySelector("summary").id, {
  box: box(svg),
  labels: all(svg, "text").map((text) => ({ words: text.textContent, box: box(text) })),
  shapes: all(svg, "rect").map((rect) => ({
    style: rect.getAttribute("class"), words: rect.textContent,
    colour: getComputedStyle(rect).fill, box: box(rect) })),
}];
document.querySelectorAll("details").forEach((closed) => { closed.open = true; });
const found = {
  title: document.title,
  scripts: document.scripts.length,
  page: getComputedStyle(document.body).backgroundColor,
  width: innerWidth,
  wide: document.documentElement.scrollWidth > innerWidth,
  deadLinks: [...document.links].map((link) => link.hash)
    .filter((hash) => !document.getElementById(hash.slice(1))),
  text: document.body.innerText,
  timeLines: Object.fromEntries(all(document, "svg").map(timeLine)),
  faint: all(document, "body *:not(script)")
    .filter((e) => e.textContent.trim() && contrast(e) < 4.5)
    .map((e) => e.outerHTML.slice(0, 80)),
};
top.document.body.append("[[" + btoa(encodeURIComponent(JSON.stringify(found))) + "]]");
</script>"""


def measured(page, width, *options):
    """What Chromium draws for this text. The page is in a frame, because a window cannot be as
    narrow as a phone."""
    with tempfile.TemporaryDirectory() as home:
        file = pathlib.Path(home, "page.html")
        framed = html.escape(page.replace("</body>", MEASURE + "</body>"))
        file.write_text(
            (
                '<meta charset="utf-8"><body style="color-scheme: light dark"><iframe'
                f' width="{width}" srcdoc="{framed}"></iframe>'
            ),
            encoding="utf-8",
        )
        done = subprocess.run(
            [
                *"chromium --headless --no-sandbox --disable-gpu --disable-dev-shm-usage".split(),
                *options,
                "--dump-dom",
                str(file),
            ],
            env=os.environ | {"HOME": home},
            capture_output=True,
            text=True,
            check=False,
        )
    found = re.search(r"\[\[([\w+/=]+)\]\]", done.stdout)
    if not found:
        raise AssertionError(
            f"Chromium ended with {done.returncode} and measured nothing:\n{done.stderr[-2000:]}"
        )
    return json.loads(urllib.parse.unquote(base64.b64decode(found[1]).decode()))


def inside(inner, outer):
    return (
        inner["left"] >= outer["left"]
        and inner["top"] >= outer["top"]
        and inner["right"] <= outer["right"]
        and inner["bottom"] <= outer["bottom"]
    )


def overlap(one, other):
    return (
        one["left"] < other["right"]
        and other["left"] < one["right"]
        and one["top"] < other["bottom"]
        and other["top"] < one["bottom"]
    )


def complaints(found):
    """What is wrong with a drawn report."""
    wrong = [f"hard to read: {element}" for element in found["faint"]]
    if not found["title"].startswith("sidestep: ") or found["scripts"] != 1:
        wrong.append("text of the program became a part of the page")
    if found["wide"]:
        wrong.append(f"the page is wider than a window of {found['width']} pixels")
    wrong += [f"the link {link} leads nowhere" for link in found["deadLinks"]]
    colours = {}
    for case, line in found["timeLines"].items():
        wrong += [
            f"{case}: {part['words']} is cut off"
            for part in line["labels"] + line["shapes"]
            if not inside(part["box"], line["box"])
        ]
        wrong += [
            f"{case}: {one['words']} covers {other['words']}"
            for one, other in itertools.combinations(line["labels"], 2)
            if overlap(one["box"], other["box"])
        ]
        for shape in line["shapes"]:
            colours.setdefault(shape["style"], set()).add(shape["colour"])
    each_style_has_one_colour = all(len(own) == 1 for own in colours.values())
    all_colours = set.union(*colours.values())
    if not each_style_has_one_colour or len(all_colours) != len(colours):
        wrong.append(f"the colours do not show the states: {colours}")
    return wrong


class Report(unittest.TestCase):
    def report(self, *arguments):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        file = pathlib.Path(folder, "report.html")
        done = subprocess.run(
            [SIDESTEP, "check", "--fail-on=weak", "--html", str(file), *arguments],
            cwd=ROOT,
            capture_output=True,
            text=True,
            check=False,
        )
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        return file.read_text(encoding="utf-8")

    def expect_good(self, page):
        light = measured(page, DESK)
        dark = measured(page, PHONE, "--force-dark-mode")
        self.assertEqual(complaints(light) + complaints(dark), [])
        self.assertNotEqual(light["page"], dark["page"])
        return light

    def test_time_lines(self):
        """A client that never retries. Its errors and its log are markup."""
        cases = [f"--only={case}" for case in ("one-busy", "one-frozen", "rolling-restart", "keys")]
        found = self.expect_good(
            self.report(
                *cases,
                "--",
                sys.executable,
                *"-B tests/check/surroundings.py hostile-texts never-retries".split(),
            )
        )
        self.assertIn("log: log <script>", found["text"])
        line = found["timeLines"]["one-busy"]
        [fault] = [shape["box"] for shape in line["shapes"] if shape["style"] == "fault"]
        above = [label for label in line["labels"] if 0 < fault["top"] - label["box"]["top"] < 20]
        self.assertEqual([label["words"] for label in above], ["broker a: busy"])
        bad = [shape for shape in line["shapes"] if shape["style"] == "bad"]
        refused = [shape for shape in bad if overlap(shape["box"], fault)]
        failed = [shape for shape in bad if not overlap(shape["box"], fault)]
        self.assertTrue(
            refused and failed,
            "broker a has a mark for the attempt, and the lane of the sends has one for the error",
        )
        for shape in refused + failed:
            self.assertRegex(shape["words"], r"reached a/\d \(busy\); error after .*<script>")
        self.assertEqual(
            {shape["style"] for shape in found["timeLines"]["keys"]["shapes"]}, {"lane", "good"}
        )

    def test_a_stall_is_red_although_no_send_fails(self):
        program = [sys.executable, "-B", "tests/check/client.py", "never-avoids-a-slow-broker"]
        found = self.expect_good(self.report("--only", "one-slow", "--", *program))
        red = [one for one in found["timeLines"]["one-slow"]["shapes"] if one["style"] == "bad"]
        self.assertTrue(red)
        for shape in red:
            self.assertRegex(shape["words"], r"reached a/\d \(slow\); ok after")


if __name__ == "__main__":
    unittest.main()
