"""Checks that the pages quote the source as it is.

- A fenced block that names a file is that file, or with the mark `part` some of its lines.
- A link [`NAME`](FILE#L12) leads to a line that has this name.
"""
import os
import re

from . import readme, tree

LINE_LINK = re.compile(r"\[`(\w+)`\]\(([^):#]+)#L(\d+)\)")


def check(root):
    complaints = []
    for page in (file for file in tree.files(root) if file.endswith(".md")):
        text = tree.text(root, page)
        for info, content in readme.FENCE.findall(text):
            kind, *marks = info.split() or [""]
            if kind in readme.LANGUAGES and marks and not readme.is_file(root, marks, content):
                complaints.append(f"{page}: an excerpt differs from {marks[0]}")
        for name, file, number in LINE_LINK.findall(text):
            lines = tree.text(root, os.path.join(os.path.dirname(page), file)).splitlines()
            if name not in dict(enumerate(lines, 1)).get(int(number), ""):
                complaints.append(f"{page}: {name} is not in line {number} of {file}")
    return complaints
