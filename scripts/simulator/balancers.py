"""Draws docs/balancers.svg from the table of the random scenarios in docs/simulator.md. Needs
gnuplot."""
import os
import re
import tempfile

from .plot import gnuplot, title_of
from .results import PAGE, ROOT


def main():
    with open(PAGE, encoding="utf-8") as stream:
        table = re.search(
            r"^\| client \| time × oracle .*\n.*\n((?:\|.*\n)+)", stream.read(), re.MULTILINE
        )[1]
    rows = [line.strip("| ").replace("`", "").split(" | ") for line in table.splitlines()]
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as data:
        data.writelines("\t".join((title_of(client), *figures)) + "\n" for client, *figures in rows)
        data.flush()
        gnuplot(
            "balancers.gp", {"data": data.name, "out": os.path.join(ROOT, "docs/balancers.svg")}
        )


if __name__ == "__main__":
    main()
