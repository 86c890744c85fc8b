"""The tables of docs/producer.md are complete: each setting with its default, and each kind of error."""
import re

import tree

PAGE, SETTINGS, KINDS = "docs/producer.md", "src/net/settings.h", "src/net/result.h"
MEMBER = re.compile(r"^  [\w:<>(), &*]+ (\w+)(?:\{\}| = ([^;]+));", re.MULTILINE)
KIND = re.compile(r"^  (\w+),", re.MULTILINE)


def body(text, head):
    """The members of a structure or enumeration."""
    return text.partition(head)[2].partition("\n};")[0]


def check(root):
    rows = {name: cells.split(" | ")[0].strip(" `") for name, cells in re.findall(r"^\| `(\w+)` \|(.*)\|$", tree.text(root, PAGE), re.MULTILINE)}
    settings = dict(MEMBER.findall(body(tree.text(root, SETTINGS), "struct Settings {")))
    kinds = KIND.findall(body(tree.text(root, KINDS), "enum class SendErrorKind : std::uint8_t {"))
    complaints = [f"{PAGE}: has no row for `{name}`" for name in (*settings, *kinds) if name not in rows]
    return complaints + [f"{PAGE}: the default of `{name}` is {value or 'empty'}, not {rows[name] or 'empty'}"
                         for name, value in settings.items() if rows.get(name, value) != value]
