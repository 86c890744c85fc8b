"""Plants the rules of wrong_rules.json in a copy of the core, each with a switch: python3
wrong_rules.py SOURCE TARGET

SOURCE is the folder src. In the list, `old` and `new` are expressions, and `property` is the
property that the wrong rule breaks.
"""
import json
import pathlib
import shutil
import sys

LIST = pathlib.Path(__file__).with_name("wrong_rules.json")


def main(source, target):
    source, target = pathlib.Path(source), pathlib.Path(target)
    shutil.copytree(source / "core", target / "core", dirs_exist_ok=True)
    for number, rule in enumerate(json.loads(LIST.read_text(encoding="utf-8")), 1):
        path = target / "core" / "strict" / rule["file"]
        text = path.read_text(encoding="utf-8")
        if text.count(rule["old"]) != 1:
            sys.exit(
                f"{LIST.name}: {rule['file']} must have the text of {rule['name']} exactly once;"
                " adapt `old` and `new` to the rule"
            )
        switch = f"(mutants::on({number}) ? ({rule['new']}) : ({rule['old']}))"
        path.write_text(
            '#include "scripts/mutants/score/switches.h"\n' + text.replace(rule["old"], switch),
            encoding="utf-8",
        )
    (target / "planted").touch()


if __name__ == "__main__":
    main(*sys.argv[1:])
