"""Checks that the page of properties lists exactly the tested properties of strict."""

import re

from . import tree

PAGE = "docs/properties.md"
HEADER = "proptests/strict/properties.h"
TESTED = re.compile(r'{(\d+), "(\w+)"')
# A numbered item with its indented lines.
GROUP = re.compile(r"^(\d+)\. .*\n((?: +.*\n)+)", re.MULTILINE)
# A property follows its sentence in parentheses, with or without a link to the theorem.
NAME = re.compile(r"\(\[?`(\w+)`")


def check(root):
    tested = set(TESTED.findall(tree.text(root, HEADER)))
    listed = {
        (number, name)
        for number, sentences in GROUP.findall(tree.text(root, PAGE))
        for name in NAME.findall(sentences)
    }
    for number, name in sorted(tested - listed):
        yield f"{PAGE}: group {number} does not list the tested property {name}"
    for number, name in sorted(listed - tested):
        yield f"{PAGE}: group {number} lists {name}, but {HEADER} does not have it in that group"
