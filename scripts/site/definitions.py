"""Lets the search find where a name with a hyphen is defined, such as ST-14 or moves-on.

A list item defines the name in bold at its start, and a guarantee also the one in italics after
MUST. The search prefers headings, so each definition gets an anchor, and an entry in the index that
has its names as the heading.
"""

import json
import pathlib
import re

DEFINITION = re.compile(
    r"<li>(?P<start>\s*(?:<p>)?<strong>(?P<name>\w+-[^<]+?)\.?</strong>)"
    r"(?= ?(?P<text>(?:MUST: <em>(?P<alias>[\w-]+)\.</em>)?.*?)</?(?:li|p|ul|ol|table)>)",
    re.DOTALL,
)
LONGEST_ID = 6  # characters
ENTRIES: list[dict[str, object]] = []


def boost(name: str) -> float:
    """A query is a prefix, so ST-1 also finds ST-14. The shorter id must win."""
    return 4.0 ** max(0, LONGEST_ID - len(name))


def with_anchors(html: str, url: str) -> str:
    """Also keeps the page's definitions for add_to_search()."""

    def define(found: re.Match[str]) -> str:
        anchor = re.sub(r"\W+", "-", found["name"])
        title = " ".join(filter(None, found.group("name", "alias")))
        text = re.sub(r"<[^>]*>", "", found["text"])
        location = f"{url}#{anchor}"
        ENTRIES.append(
            {"location": location, "title": title, "text": text, "boost": boost(found["name"])}
        )
        return f'<li id="{anchor}">{found["start"]}'

    return DEFINITION.sub(define, html)


def add_to_search(site: str, further_entries: list[dict[str, object]]) -> None:
    file = pathlib.Path(site, "search/search_index.json")
    index = json.loads(file.read_bytes())
    index["docs"] += ENTRIES + further_entries
    file.write_text(json.dumps(index), encoding="utf-8")
    (worker,) = pathlib.Path(site).glob("assets/javascripts/workers/search.*.js")
    worker.write_bytes(
        worker.read_bytes() + pathlib.Path(__file__).with_name("search.js").read_bytes()
    )
