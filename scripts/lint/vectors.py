"""Each requirement of classic.md and modern.md has an exact vector for its rule, or a reason in the
list of untested requirements."""
import json
import re

from . import citations, tree

PAGE = "spec/vectors/README.md"
# modern.md takes requirements over from classic.md as in `- **As SE-3** and IX-7:`.
HEADING = re.compile(r"^- \*\*[^:\n]+:", re.MULTILINE)
UNTESTED = re.compile(rf"^- ({citations.ID.pattern}): \S", re.MULTILINE)


def tested_by(root, file):
    cases = json.loads(tree.text(root, file))["cases"]
    return {name for case in cases for name in case["requirements"]}


def check(root):
    listed = set(UNTESTED.findall(tree.text(root, PAGE)))
    complaints, stale = [], set(listed)
    for rule in "classic", "modern":
        headings = " ".join(HEADING.findall(tree.text(root, f"spec/{rule}.md")))
        file = f"spec/vectors/{rule}_exact.json"
        untested = set(citations.ID.findall(headings)) - tested_by(root, file)
        stale -= untested
        for name in sorted(untested - listed):
            complaints.append(f"{file}: no case tests {name}; add one, or give a reason in {PAGE}")
    return complaints + [f"{PAGE}: {name} is wrongly listed as untested" for name in sorted(stale)]
