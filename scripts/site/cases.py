"""Lists the cases of `sidestep check`, as they are in its own file."""

import html
import json
import pathlib
from typing import Any

SOURCE = "tools/check/cases.json"
PAGE = "docs/cases.html"
MARK = "<!-- list: cases -->"
# As in tools/check/step_findings.cpp. Any other expectation has the requirement of its step.
OWN_REQUIREMENTS = {
    "fast": "DL-13",
    "one_copy": "DL-23",
    "one_id": "DL-25",
    "spread": "DL-12",
    "other_start": "DL-10",
}
SPREAD_OF_KEYS = "DL-35"


def read(root: str) -> list[dict[str, Any]]:
    return list(json.loads(pathlib.Path(root, SOURCE).read_bytes()))


def requirements_of(case: dict[str, Any]) -> list[str]:
    """That of the case, and then the further ones of its steps and their expectations."""
    names = [case["requirement"]]
    for step in case["steps"]:
        if "requirement" in step:
            names.append(step["requirement"])
        for expectation in step.get("expect", []):
            if expectation == "spread" and step.get("keys"):
                names.append(SPREAD_OF_KEYS)
            elif expectation in OWN_REQUIREMENTS:
                names.append(OWN_REQUIREMENTS[expectation])
    return list(dict.fromkeys(names))


def row_of(case: dict[str, Any]) -> str:
    links = [f'<a href="../spec/check.html#{name}">{name}</a>' for name in requirements_of(case)]
    cells = [f"<code>{case['id']}</code>", html.escape(case["title"]), ", ".join(links)]
    return f'<tr id="{case["id"]}">' + "".join(f"<td>{cell}</td>" for cell in cells) + "</tr>"


def with_list(markdown: str, root: str) -> str:
    """Replaces the line that ends with the mark."""
    table = [
        # The search would read the table as one text, and quote the wrong row.
        '<table id="cases" data-search-exclude>',
        "<thead><tr><th>case</th><th>situation</th><th>requirements</th></tr></thead>",
        "<tbody>",
        *map(row_of, read(root)),
        "</tbody>",
        "</table>",
    ]
    lines = markdown.split("\n")
    return "\n".join("\n".join(table) if line.endswith(MARK) else line for line in lines)


def search_entries(root: str) -> list[dict[str, object]]:
    """Each leads to the row of one case."""
    return [
        {
            "location": f"{PAGE}#{case['id']}",
            "title": case["id"],
            "text": f"<p>{html.escape(case['title'])} ({', '.join(requirements_of(case))})</p>",
        }
        for case in read(root)
    ]
