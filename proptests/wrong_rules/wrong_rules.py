"""Plants the rules of wrong_rules.json in a copy of the core, each with a switch.

usage: wrong_rules.py SOURCE TARGET

SOURCE is the folder src. The members of a wrong rule are:
- `file`, `old`, `new`: in this file of src/core/strict, the expression `new` replaces `old`
- `followed_by`: the text after `old`, if the file has `old` more than once
- `property`: the property that the wrong rule breaks
- `refuted`: Coq shows that the theorem of this property is false for the wrong rule
"""
import json
import pathlib
import shutil
import sys

LIST = pathlib.Path(__file__).with_name("wrong_rules.json")


def place_of(rule, text):
    """Where the expression `old` begins and ends in the text."""
    wanted = rule["old"] + rule.get("followed_by", "")
    if text.count(wanted) != 1:
        sys.exit(
            f"{LIST.name}: {rule['file']} must have the text of {rule['name']} exactly once;"
            " adapt `old` and `new` to the rule"
        )
    begin = text.index(wanted)
    return begin, begin + len(rule["old"])


def with_switches(text, numbered_rules):
    """One expression may lie within another, so the switch of the longer one goes around."""
    insertions = []
    for number, rule in numbered_rules:
        begin, end = place_of(rule, text)
        insertions.append((begin, begin - end, f"(mutants::on({number}) ? ({rule['new']}) : ("))
        insertions.append((end, -len(text), "))"))
    for position, _, insertion in sorted(insertions, reverse=True):
        text = text[:position] + insertion + text[position:]
    return '#include "proptests/wrong_rules/switches.h"\n' + text


def main(source, target):
    source, target = pathlib.Path(source), pathlib.Path(target)
    shutil.copytree(source / "core", target / "core", dirs_exist_ok=True)
    rules = list(enumerate(json.loads(LIST.read_text(encoding="utf-8")), 1))
    for file in {rule["file"] for _, rule in rules}:
        path = target / "core" / "strict" / file
        in_file = [(number, rule) for number, rule in rules if rule["file"] == file]
        path.write_text(with_switches(path.read_text(encoding="utf-8"), in_file), encoding="utf-8")
    (target / "planted").touch()


if __name__ == "__main__":
    main(*sys.argv[1:])
