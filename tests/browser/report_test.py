"""Opens the HTML reports of `sidestep check` in Chromium and checks what it draws, in light and in dark colours.

    report_test.py SIDESTEP
"""
import base64
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
import urllib.parse

ROOT = pathlib.Path(__file__).resolve().parents[2]
SIDESTEP = os.path.abspath(sys.argv.pop(1)) if len(sys.argv) > 1 else "sidestep"
MARKUP = "<script>document.title = 'taken over'</script></style></pre><img src=x onerror=\"document.title = 'taken over'\">"
# A client whose name and errors are markup. It never leaves the first broker, so DL-2 and DL-4 fail.
HOSTILE = f"""
import json, sys
MARKUP = {MARKUP!r}
sys.stdin.readline()
print(json.dumps({{"hello": {{"protocol": 1, "name": MARKUP, "version": MARKUP, "profile": "delivery", "events": ["send"]}}}}), flush=True)
def send(event):
    attempts = event["queues"][:1] * (3 if event["queues"] and event["queues"][0][0] in event["down"] else 1)
    return {{"attempts": attempts, "error": MARKUP if not attempts or attempts[0][0] in event["down"] else None}}
for line in sys.stdin:
    print(json.dumps({{"batch": [{{"outcomes": [send(event) for event in json.loads(line)["batch"][0]["events"]]}}]}}), flush=True)
"""
# Writes what the browser has drawn into an element of its own.
MEASURE = """<script>
const box = (e) => { const r = e.getBoundingClientRect(); return [r.left, r.top, r.right, r.bottom]; };
const light = (colour) => {
  const part = (c) => (c /= 255) <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
  const [r, g, b] = colour.match(/[\\d.]+/g).map(Number);
  return 0.2126 * part(r) + 0.7152 * part(g) + 0.0722 * part(b);
};
const ground = (e) => { const c = getComputedStyle(e).backgroundColor; return c === "rgba(0, 0, 0, 0)" ? ground(e.parentElement) : c; };
const contrast = (e) => {
  const [low, high] = [light(getComputedStyle(e).color), light(ground(e))].sort((one, other) => one - other);
  return (high + 0.05) / (low + 0.05);
};
document.querySelectorAll("details").forEach((closed) => { closed.open = true; });
const found = {
  title: document.title,
  scripts: document.scripts.length,
  page: getComputedStyle(document.body).backgroundColor,
  wide: document.documentElement.scrollWidth > innerWidth,
  faint: [...document.querySelectorAll("body *")].filter((e) => e.tagName !== "SCRIPT" && e.textContent.trim() && contrast(e) < 4.5).map((e) => e.outerHTML.slice(0, 80)),
  steps: [...document.querySelectorAll(".step")].map((step) => ({
    words: [...step.querySelectorAll(".words")].map((line) => line.textContent),
    brokers: [...step.querySelectorAll(".broker")].map((broker) => ({
      name: broker.querySelector("b").textContent, state: broker.querySelector(".state").textContent, colour: ground(broker), box: box(broker),
      queues: [...broker.querySelectorAll(".queue")].map((queue) => ({
        number: queue.firstChild.data.trim(), marks: [...queue.querySelectorAll(".mark")].map((mark) => mark.textContent), box: box(queue) })),
    })),
  })),
};
document.body.append("[[" + btoa(encodeURIComponent(JSON.stringify(found))) + "]]");
</script>"""


def measured(page, *options):
    """What Chromium draws for this text."""
    with tempfile.TemporaryDirectory() as home:
        file = pathlib.Path(home, "page.html")
        file.write_text(page.replace("</body>", MEASURE + "</body>"), encoding="utf-8")
        done = subprocess.run(["chromium", "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--window-size=700,900", *options, "--dump-dom", str(file)],
                              env=os.environ | {"HOME": home}, capture_output=True, text=True, check=False)
    found = re.search(r"\[\[([\w+/=]+)\]\]", done.stdout)
    if not found:
        raise AssertionError(f"Chromium ended with {done.returncode} and measured nothing:\n{done.stderr[-2000:]}")
    return json.loads(urllib.parse.unquote(base64.b64decode(found[1]).decode()))


def inside(inner, outer):
    return inner[0] >= outer[0] and inner[1] >= outer[1] and inner[2] <= outer[2] and inner[3] <= outer[3]


def complaints(found):
    """What is wrong with a drawn report."""
    wrong = [f"hard to read: {element}" for element in found["faint"]]
    if not found["title"].startswith("sidestep: ") or found["scripts"] != 1:
        wrong.append("text of the adapter became a part of the page")
    if found["wide"]:
        wrong.append("the page is wider than the window")
    colours = {}
    for broker in (broker for step in found["steps"] for broker in step["brokers"]):
        colours.setdefault(broker["state"], set()).add(broker["colour"])
        if not all(inside(queue["box"], broker["box"]) and queue["box"][0] < queue["box"][2] for queue in broker["queues"]):
            wrong.append(f"a queue of broker {broker['name']} is drawn outside of its broker")
    if len(set.union(*colours.values())) != len(colours) or any(len(same) != 1 for same in colours.values()):
        wrong.append(f"the colours do not show the states: {colours}")
    return wrong


class Report(unittest.TestCase):
    def report(self, *arguments):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        file = pathlib.Path(folder, "report.html")
        done = subprocess.run([SIDESTEP, "check", "--html", str(file), *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        return file.read_text(encoding="utf-8")

    def expect_good(self, page):
        light, dark = measured(page), measured(page, "--force-dark-mode")
        self.assertEqual(complaints(light) + complaints(dark), [])
        self.assertNotEqual(light["page"], dark["page"])
        return light["steps"]

    def test_whole_sends(self):
        page = self.report("--profile", "delivery", "--", sys.executable, "-c", HOSTILE)
        steps = self.expect_good(page)
        lost = next(step for step in steps if "a/0 fails, a/0 fails, a/0 fails" in step["words"][0] and len(step["brokers"]) > 1)
        a, b = lost["brokers"][:2]
        self.assertEqual((a["name"], a["queues"][0]["number"], a["queues"][0]["marks"]), ("a", "0", ["1", "2", "3"]))
        self.assertNotEqual(a["state"], "is up")
        self.assertEqual((b["name"], b["state"], b["queues"][0]["marks"]), ("b", "is up", []))

    def test_choices_of_the_rule(self):
        """A port that never uses a broker again after an error."""
        steps = self.expect_good(self.report("--", sys.executable, "-B", "tests/broken_ports/excluded_for_ever.py"))
        brokers = [broker for step in steps for broker in step["brokers"]]
        self.assertIn("is isolated", [broker["state"] for broker in brokers])
        marks = {mark for broker in brokers for queue in broker["queues"] for mark in queue["marks"]}
        self.assertLessEqual({"chosen", "expected", "got"}, marks)


if __name__ == "__main__":
    unittest.main()
