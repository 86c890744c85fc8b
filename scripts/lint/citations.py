"""Every requirement of spec/ is cited where it is implemented and where it is tested, and every
citation means a requirement.

A requirement is a line `- **SE-7** MUST …`. It is cited as `[SE-7]`, alone or in a list `[SE-7,
SE-8]`. Any other mention of an id must
mean a requirement too.
"""

import re

from . import tree

PREFIXES = "ST|RT|QL|IX|SE|FT|SL|VA|TP|PR|DL|GU"
ID = re.compile(rf"\b(?:{PREFIXES})-\d+\b")
REQUIREMENT = re.compile(rf"^- \*\*((?:{PREFIXES})-\d+)\*\*", re.MULTILINE)
CITATION = re.compile(rf"\[((?:{PREFIXES})-\d+(?:, (?:{PREFIXES})-\d+)*)\]")
FOLDERS = "src spec/vectors model proptests fuzz tests bench formal tools scripts client"
CODE = tuple(f"{folder}/" for folder in FOLDERS.split())
TEXT = (".cpp", ".h", ".py", ".md", ".v", ".ml", ".txt", ".json", ".java")


def requirements(root):
    """Id -> file that defines it, and complaints about ids defined twice."""
    found = {}
    complaints = []
    for file in tree.files(root):
        if re.fullmatch(r"spec/.+\.md|client/spec\.md", file):
            for name in REQUIREMENT.findall(tree.text(root, file)):
                if name in found:
                    complaints.append(f"{file}: {name} is defined in {found[name]} too")
                found[name] = file
    return found, complaints


def cited(content):
    return {name for group in CITATION.findall(content) for name in group.split(", ")}


def home_of(name):
    """Where a requirement is implemented: those of the producer, the client and the check in
    these, the guarantees in their judge, the rule's in the core."""
    return {
        "TP": "src/sidestep/producer/",
        "PR": "client/src/",
        "DL": "tools/check/",
        "GU": "src/sidestep/testing/",
    }.get(name[:2], "src/")


def is_checked(file):
    return file.endswith(TEXT) and file.startswith(CODE)


def check(root):
    known, complaints = requirements(root)
    in_code = set()
    in_tests = set()
    for file in tree.files(root):
        if not is_checked(file):
            continue
        content = tree.text(root, file)
        mentions = set(ID.findall(content))
        in_code |= {name for name in cited(content) if file.startswith(home_of(name))}
        if file.startswith(("tests/", "proptests/", "client/tests/", "client/proptests/")):
            in_tests |= cited(content)
        if not file.startswith("client/"):
            complaints += [
                f"{file}: mentions {name}, which is a requirement of the client"
                for name in sorted(mentions)
                if name.startswith("PR-")
            ]
        complaints += [
            f"{file}: mentions {name}, which no file of spec/ defines"
            for name in sorted(mentions - known.keys())
        ]
    complaints += [
        f"{known[name]}: {name} is not cited in {home_of(name)}"
        for name in sorted(known.keys() - in_code)
    ]
    complaints += [
        f"{known[name]}: {name} is not cited by a test" for name in sorted(known.keys() - in_tests)
    ]
    return complaints
