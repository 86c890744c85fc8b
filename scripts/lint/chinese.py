"""Each Chinese page, NAME.zh-CN.md, has the commands and figures of NAME.md.

The pages have the same number of headings. Below each heading they have the same blocks of code,
apart from comments. They also have the same code within lines, the same numbers, and links to the
same files. A small number that the English page spells out must be spelt out in Chinese, too.
A Chinese section may instead refer to the English one, by a single line with a link. It may also
include a generated table of the English page.
"""
import collections
import os
import re

import tree

SUFFIX = ".zh-CN.md"
# scripts/site/hooks.py explains it
INCLUDE = re.compile(r"^\[[^\]]+\]\(([^)#]+)[^)]*\) <!-- table: (.+) -->$", re.MULTILINE)
FENCE = re.compile(r"^ *```.*?^ *```$", re.MULTILINE | re.DOTALL)
COMMENT = re.compile(r"(?:^|\s+)(?:#|//) .*")
CODE = re.compile(r"`[^`]+`")
LINK = re.compile(r"\]\(([^)#]*)[^)]*\)")
NUMBER = re.compile(r"\d+(?:[.,]\d+)*")
SPELT = {
    "two": "两|二",
    "three": "三",
    "four": "四",
    "five": "五",
    "six": "六",
    "seven": "七",
    "eight": "八",
    "nine": "九",
    "ten": "十",
    "twelve": "十二",
}


def table_pattern(head):
    return re.compile(rf"^\| {re.escape(head)} +\|.*\n\|[ :]*-.*\n(?:\|.*\n)*", re.MULTILINE)


def sections(page):
    """The text below each heading, with the heading. A line of code may begin with #, too."""
    return re.split(
        r"^(?=#+ )", FENCE.sub(lambda block: COMMENT.sub("", block[0]), page), flags=re.MULTILINE
    )[1:]


def facts(section):
    """What a translation must keep, and the prose without it."""
    found = collections.Counter()
    for pattern in (FENCE, CODE, LINK, NUMBER):
        found.update(fact.replace(SUFFIX, ".md") for fact in pattern.findall(section) if fact)
        section = pattern.sub(" ", section)
    return found, section


def differences(english, chinese):
    (wanted, english_prose), (present, chinese_prose) = facts(english), facts(chinese)
    return (
        [f"lacks {fact}" for fact in wanted - present]
        + [f"has {fact}, unlike the English page" for fact in present - wanted]
        + [
            f"lacks the number {word}"
            for word, signs in SPELT.items()
            if re.search(rf"\b{word}\b", english_prose, re.IGNORECASE)
            and not re.search(signs, chinese_prose)
        ]
    )


def without_generated_tables(page, translation):
    """Leaves out the tables that the translation includes, because the site translates them."""
    text = INCLUDE.sub("", page)
    for _, head in INCLUDE.findall(translation):
        text = table_pattern(head).sub("", text)
    return text


def refers_to(original, section):
    body = section.strip().splitlines()[2:]
    return len(body) == 1 and f"]({os.path.basename(original)}#" in body[0]


def check(root):
    complaints = []
    for file in (f for f in tree.files(root) if f.endswith(SUFFIX)):
        original = file.replace(SUFFIX, ".md")
        english, chinese = (
            sections(without_generated_tables(tree.text(root, page), tree.text(root, file)))
            for page in (original, file)
        )
        if len(english) != len(chinese):
            complaints.append(
                f"{file}: has {len(chinese)} headings, but {original} has {len(english)}; translate"
                " the change"
            )
            continue
        complaints += [
            f"{file}: the translation of '{one.splitlines()[0]}' {difference}"
            for one, other in zip(english, chinese)
            if not refers_to(original, other)
            for difference in differences(one, other)
        ]
    return complaints
