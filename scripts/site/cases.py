"""Lists the cases of `sidestep check`, as they are in its own file."""

import json
import pathlib
from typing import Any

SOURCE = "tools/check/cases.json"
MARK = "<!-- list: cases -->"


def requirements_of(case: dict[str, Any]) -> list[str]:
    """That of the case, and then the further ones of its steps."""
    parts = [case, *case["steps"]]
    return list(dict.fromkeys(part["requirement"] for part in parts if "requirement" in part))


def row_of(case: dict[str, Any]) -> str:
    links = [f'<a href="../spec/check.html#{name}">{name}</a>' for name in requirements_of(case)]
    return f"| `{case['id']}` | {case['title']} | {', '.join(links)} |"


def with_list(markdown: str, root: str) -> str:
    """Replaces the line that ends with the mark."""
    cases = json.loads(pathlib.Path(root, SOURCE).read_bytes())
    table = ["| case | situation | requirements |", "|---|---|---|", *map(row_of, cases)]
    lines = markdown.split("\n")
    return "\n".join("\n".join(table) if line.endswith(MARK) else line for line in lines)
