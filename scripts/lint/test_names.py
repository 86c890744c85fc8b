"""Checks that test names are short enough for a line of ./dev test to fit 100 columns."""
import re

from . import tree

TEST = re.compile(r"^(TEST|TEST_F|TEST_P|TYPED_TEST)\(\s*(\w+),\s*(\w+)\)", re.MULTILINE)
MAX_LENGTH = 70
MAX_PARAMETERIZED_LENGTH = 56  # leaves room for a prefix and the name of a parameter


def check(root):
    complaints = []
    for file in tree.sources(root):
        for macro, suite, name in TEST.findall(tree.text(root, file)):
            limit = MAX_PARAMETERIZED_LENGTH if macro == "TEST_P" else MAX_LENGTH
            if len(f"{suite}.{name}") > limit:
                complaints.append(f"{file}: {suite}.{name} is longer than {limit} characters")
    return complaints
