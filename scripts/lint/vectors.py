"""Checks the test vectors against the page on their flags.

- Each requirement of classic.md and modern.md has an exact vector for its rule, or a reason in the
  list of untested requirements.
- If a row of the page's table leaves a requirement untested, the file or the page says so.
- A route with a null member is skipped in a first run.
- No case makes a port build a huge queue list, even if its integers are wide or unsigned.
  Such cases have a file of their own, which a port runs at its own risk.
"""

import json
import re
import typing

from . import citations, tree

PAGE = "spec/vectors/flags.md"
EXTREME = "spec/vectors/route_extreme.json"
# modern.md takes requirements over from classic.md as in `- **As SE-3** and IX-7:`.
HEADING = re.compile(r"^- \*\*[^:\n]+:", re.MULTILINE)
UNTESTED = re.compile(rf"^- ({citations.ID.pattern}): \S", re.MULTILINE)
QUEUE_NUMBERS = re.compile(r'"(?:\w+QueueNums|totalQueues|orderTopicConf)": ({.*?}|".*?"|-?\d+)')
BROKER_KEY = re.compile(r'"[\w-]+": ')  # its digits are not a number of queues
MAX_QUEUES = 1024
MAX_QUEUES_OF_A_LONG_LIST = 65537  # one more than QL-14 allows


class Row(typing.NamedTuple):
    """A row of the page's table of what to skip."""

    port: str
    flags: list
    untested: str


def skip_table(root):
    section = tree.text(root, PAGE).split("## Further flags")[1].split("\n## ")[0]
    rows = re.findall(r"^\| (.+) \| (`.+) \|(.*)\|$", section, re.MULTILINE)
    return [Row(port, re.findall(r"`(\w+)`", flags), untested) for port, flags, untested in rows]


def tested_by(cases):
    return {name for case in cases for name in case["requirements"]}


def check_requirements(root, files):
    listed = set(UNTESTED.findall(tree.text(root, PAGE)))
    complaints = []
    stale = set(listed)
    for rule in "classic", "modern":
        headings = " ".join(HEADING.findall(tree.text(root, f"spec/{rule}.md")))
        file = f"spec/vectors/{rule}_exact.json"
        untested = set(citations.ID.findall(headings)) - tested_by(files[file]["cases"])
        stale -= untested
        for name in sorted(untested - listed):
            complaints.append(f"{file}: no case tests {name}; add one, or give a reason in {PAGE}")
    return complaints + [f"{PAGE}: {name} is wrongly listed as untested" for name in sorted(stale)]


def lost_without_notice(vectors, row):
    """Several flags together can remove more than `untestedIfSkipped` lists for each."""
    lost = tested_by(case for case in vectors["cases"] if "javaRelease" not in case)
    lost -= tested_by(case for case in vectors["cases"] if set(row.flags).isdisjoint(case["flags"]))
    lost -= {name for flag in row.flags for name in vectors["untestedIfSkipped"].get(flag, [])}
    return lost - set(citations.ID.findall(row.untested))


def check_skips(root, files):
    return [
        f"{PAGE}: '{row.port}' skips each case of {file} for {name}, but the table does not say so"
        for row in skip_table(root)
        for file, vectors in files.items()
        for name in sorted(lost_without_notice(vectors, row))
    ]


def check_cases(file, vectors):
    for case in vectors["cases"]:
        for flag in set(case["flags"]) - set(vectors["flags"]):
            yield f"{file}: {case['name']}: the header does not explain {flag}"
        is_skipped_at_first = not set(case["flags"]).isdisjoint(vectors.get("skipAtFirst", []))
        if ": null" in json.dumps(case.get("route", "")) and not is_skipped_at_first:
            yield f"{file}: {case['name']}: no name server sends a null, so the case needs a flag"
        most = MAX_QUEUES_OF_A_LONG_LIST if "LongList" in case["flags"] else MAX_QUEUES
        numbers = QUEUE_NUMBERS.findall(json.dumps(case, ensure_ascii=False))
        for number in re.findall(r"-?\d+", BROKER_KEY.sub("", " ".join(numbers))):
            if file != EXTREME and not 0 <= int(number) <= most:
                yield f"{file}: {case['name']}: {number} queues could harm a port; use {EXTREME}"


def check(root):
    names = [name for name in tree.files(root) if re.fullmatch(r"spec/vectors/\w+\.json", name)]
    files = {name: json.loads(tree.text(root, name)) for name in names}
    complaints = check_requirements(root, files) + check_skips(root, files)
    return complaints + [line for name in names for line in check_cases(name, files[name])]
