"""Writes formal/properties.md from the evidence.

    page.py [ROOT] [--check | --table]
"""
import argparse
import collections
import hashlib
import json
import pathlib
import re
import sys
import tomllib

import evidence

INTRO = """<!-- Written by formal/properties/page.py from evidence {digest}. Do not edit. -->
# What `strict` promises, and how we know

`strict` is the rule that sidestep recommends. It says to which broker a producer sends each message, and how often it tries.
`strict` makes the promises below. [strict.md](properties/strict.md) words each promise exactly.

- **proved**: Coq proves the promise for a short definition of the rule, for queue lists of any length. This is a proof about the definition, not about the C++ code.
- **verified**: ESBMC checked the C++ code for every input up to a size.
- **explored**: the explorer ran the C++ code through every sequence of events up to a length.
- **–**: this tool has no evidence for the promise.

Not claimed: that the compiler, the network code or the operating system are free of errors. [What you have to trust](properties/trusted.md) lists the rest.
"""

JAVA = """
## What the Java client does

There are thirteen properties that one would expect of every client. Each release of the Java client lacks some of them.

- **proved**, **verified** and **explored** have the same meaning as above.
- **fails**: there is a counterexample. To see the one in the last column, type: `sidestep explain --vectors formal/counterexamples CASE`

"""

NOTES = """
**`strict` fails P2, too.** If several brokers are isolated, it ignores their isolation (S2). A retry also prefers an isolated broker to an available one that it has tried (S1).
If three of four brokers answer "service not available", a send can try these three and fail.

\\* Fails if [two threads](counterexamples/interleavings.md) report on a broker at the same time.

- The switch is `sendLatencyFaultEnable`.
- [statements.md](properties/statements.md) words each property exactly. [evidence.tsv](properties/evidence.tsv) has each tool's verdict for each part, release and position of the switch, with its bound and its counterexample.
- [Known bugs of the Java client](counterexamples/README.md) tells what users of a release see.
- We also planted bugs in the C++ code of `strict`, at least one for each of S1 to S10. [Each was found](mutants/results.tsv); `./dev mutate` plants them again.
- `./dev verify` repeats everything in 40 minutes and fails if any verdict differs. `./dev verify --quick` does so in 5 minutes with smaller bounds.
"""

JUDGED = {"Coq": "proved", "ESBMC": "verified", "explorer": "explored"}


def statements(root):
    """Property -> its sentence and its parts."""
    found = {}
    for line in (root / "formal/properties/statements.md").read_text().splitlines():
        if heading := re.fullmatch(r"## (\w+)\. (.+)", line):
            found[heading[1]] = heading[2], []
        elif part := re.match(r"- `([\w.-]+)`: ", line):
            found[next(reversed(found))][1].append(part[1])
    return found


def promises(root):
    """Promise of strict -> its sentence."""
    return dict(re.findall(r"^- \*\*(S\d+)\. (.+?)\*\*", (root / "formal/properties/strict.md").read_text(), re.MULTILINE))


def cases(root):
    """Id -> number of events, of every case that `sidestep explain` finds."""
    return {case["id"]: len(case["events"]) for file in ("known", "explored", "verified")
            for case in json.loads((root / f"formal/counterexamples/{file}.json").read_text())["cases"]}


def defects(root):
    """The lines of defects.tsv by column."""
    head, *lines = (line.split("\t") for line in (root / "formal/counterexamples/defects.tsv").read_text().splitlines())
    return [dict(zip(head, line)) for line in lines]


def verdict(prop, records):
    """The strongest word that is true of a whole property."""
    alone = [record for record in records if not evidence.is_race(record)]
    if any(record.verdict == "fails" for record in alone):
        return "fails"
    whole = {prop[1:], prop[1:] + ".loop"}
    good = {record.tool for record in alone if record.part in whole and record.verdict in ("holds", "verified")}
    word = next((word for tool, word in JUDGED.items() if tool in good), "–")
    return word + " \\*" * any(evidence.is_race(record) and record.verdict == "fails" for record in records)


def columns(found, order, places):
    """Heading -> the words for each property. Releases with the same words share a column, the newest first."""
    shared = collections.defaultdict(set)
    for switch in evidence.SWITCHES:
        for release in reversed(order[:-1]):
            shared[tuple(verdict(prop, places[prop, release, switch]) for prop in found), switch].add(release)
    return {f"Java {evidence.spans(names, order)}, switch {switch}": words for (words, switch), names in shared.items()}


def judged_by(tool, promise, records):
    """The word for what a tool found about a whole promise of strict. A theorem about a part of it, such as `S5.turns`, is not enough."""
    verdicts = {record.verdict for record in records if record.release == "strict" and record.tool == tool and record.part == promise}
    if "fails" in verdicts:
        return "fails"
    return JUDGED[tool] if verdicts & {"holds", "verified"} else "–"


def strict_table(root):
    """Rows and cells; the first row has the headings."""
    records = evidence.read(root)
    rows = [["", "`strict` promises", "Coq proves it for the definition", "ESBMC verifies the C++ code up to a size", "the explorer runs the C++ code"]]
    return rows + [[promise, sentence, *(judged_by(tool, promise, records) for tool in JUDGED)] for promise, sentence in promises(root).items()]


def refuse_misplaced(record, parts, promised):
    """strict has promises, and the Java releases have properties. Only the parts that all of them rest on are the same."""
    is_promise = record.part.partition(".")[0] in promised
    if not is_promise and record.part not in parts:
        raise evidence.Contradiction(f"neither statements.md nor strict.md has a part `{record.part}`")
    if is_promise != (record.release == "strict") and parts.get(record.part) != "Others":
        raise evidence.Contradiction(f"`{record.part}` is not about {record.release}: S1 to S{len(promised)} are about strict, the others about Java releases")


def example(records, known, lengths):
    """The case that breaks a property in most releases; of those the shortest."""
    counts = collections.Counter(record.case for record in records if record.verdict == "fails" and record.case in lengths)
    counts = counts or collections.Counter({case: 1 for case in known if case in lengths})
    return min(counts, key=lambda case: (-counts[case], lengths[case], case), default="")


def refuse_mere_claims(root, order, places):
    """If the list of known defects says that a release breaks a property, a tool must have found this."""
    for defect in defects(root):
        for part in defect["breaks"].split(", "):
            for release in evidence.expand(defect["releases"], order) if part.isdigit() else ():
                switch = "off" if defect["latency switch"] == "off" else "on"
                race = defect["case"].startswith("race-")
                if not any(record.verdict == "fails" and (not race or record.by == defect["case"]) for record in places["P" + part, release, switch]):
                    raise evidence.Contradiction(f"defects.tsv: {defect['case']} breaks P{part} in {release}, but no tool found this")


def refuse_escaped_mutants(root):
    """The results are of the planted bugs that mutants.toml has, and a check found each of them."""
    with open(root / "formal/mutants/mutants.toml", "rb") as stream:
        planted = [mutant["name"] for mutant in tomllib.load(stream)["mutant"]]
    _, *results = (line.split("\t") for line in (root / "formal/mutants/results.tsv").read_text().splitlines())
    if [name for name, *_ in results] != planted:
        raise evidence.Contradiction("results.tsv lists other planted bugs than mutants.toml; run: ./dev mutate")
    for name, _, _, *verdicts in results:
        if "caught" not in verdicts:
            raise evidence.Contradiction(f"results.tsv: {name}: no check found this bug")


def java_table(root):
    """Rows and cells; the first row has the headings."""
    found, order, records, promised = statements(root), evidence.releases(root), evidence.read(root), promises(root)
    property_of = {part: prop for prop, (_, parts) in found.items() for part in parts}
    places = collections.defaultdict(list)
    for record in records:
        refuse_misplaced(record, property_of, promised)
        if record.release != "strict":
            places[property_of[record.part], record.release, record.switch].append(record)
    refuse_mere_claims(root, order, places)
    del found["Others"]
    heads, lengths = columns(found, order, places), cases(root)
    rows = [["", "property", *heads, "a case that breaks it"]]
    for number, (prop, (sentence, parts)) in enumerate(found.items()):
        known = [defect["case"] for defect in defects(root) if prop[1:] in defect["breaks"].split(", ")]
        case = example([record for record in records if record.part in parts], known, lengths)
        rows.append([prop, sentence, *(words[number] for words in heads.values()), f"`{case}`" if case else ""])
    return rows


def markdown(rows):
    return "".join("| " + " | ".join(row) + " |\n" for row in [rows[0], ["---"] * len(rows[0]), *rows[1:]])


def page(root):
    refuse_escaped_mutants(root)
    digest = hashlib.sha256((root / "formal/properties/evidence.tsv").read_bytes()).hexdigest()[:16]
    return INTRO.replace("{digest}", digest) + "\n" + markdown(strict_table(root)) + JAVA + markdown(java_table(root)) + NOTES


def aligned(rows):
    widths = [max(map(len, column)) for column in zip(*rows)]
    return "".join("  ".join(word.ljust(width) for word, width in zip(row, widths)).rstrip() + "\n" for row in rows)


def plain(rows):
    """The table of the Java releases for a terminal: without the sentences."""
    heads = "".join(f"({number}) {head}\n" for number, head in enumerate(rows[0][2:-1], 1))
    rows = [[cell.replace("`", "").replace("\\", "") for column, cell in enumerate(row) if column != 1] for row in rows]
    rows[0] = ["", *(f"({number})" for number in range(1, len(rows[0]) - 1)), "case"]
    return aligned(rows) + heads


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("root", nargs="?", default=".", type=pathlib.Path)
    parser.add_argument("--check", action="store_true", help="exit 1 if the committed page is out of date")
    parser.add_argument("--table", action="store_true", help="print the table for a terminal; write nothing")
    arguments = parser.parse_args()
    target = arguments.root / "formal/properties.md"
    try:
        if arguments.table:
            print(aligned(strict_table(arguments.root)).replace("`", "") + "\n" + plain(java_table(arguments.root)), end="")
            return
        text = page(arguments.root)
    except (evidence.Contradiction, ValueError, OSError) as error:
        sys.exit(f"formal/properties.md: {error}")
    if not arguments.check:
        target.write_text(text)
    elif not target.is_file() or target.read_text() != text:
        sys.exit("formal/properties.md is out of date; regenerate it with: python3 -B formal/properties/page.py")


if __name__ == "__main__":
    main()
