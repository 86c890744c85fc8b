"""Counts the mutants of the rule that the test vectors notice, and those that the properties alone
notice:

python3 score.py PROGRAM MUTANTS VECTORS JOBS REPORT

PROGRAM is sidestep_mutants, and MUTANTS the list that switches.py wrote. The file REPORT gets the
case and the requirements that notice each mutant.
A mutant that no vector notices must be in equivalent.tsv, with the reason
why it changes nothing that a client could show. Exit code 1: another mutant was not noticed, or one
of the list was.
"""
import collections
import pathlib
import signal
import subprocess
import sys

EQUIVALENT = pathlib.Path(__file__).with_name("equivalent.tsv")
PAGE = pathlib.Path(__file__).parents[2] / "docs/testing.md"
KINDS = ("noticed", "equivalent", "unit test", "missed")
# A vector is JSON, so it can't hold ill-formed UTF-8.
# Validation.ReadsNothingAfterATopicThatEndsWithinACharacter notices this mutant.
LEFT_TO_UNIT_TESTS = {
    ("validate.h", "code_point", "length < size always holds in length < size ? length : size")
}
# This mutant is not counted. It differs from the rule only where it reads before the first attempt,
# so its outcome is a matter of chance.
UNDEFINED = ("send.h", "newest_open", "0 becomes 1 more in open_attempt(0)")


def read(text):
    return [line.split("\t") for line in text.splitlines()]


def settle(number, runs):
    """The case that notices a mutant, and its requirements. `runs`: the case, its requirements and
    a signal for each run of the mutant.

    The machine can kill a process, too. So a crash counts only if all runs crashed alike, and
    SIGKILL never counts: no mutant sends it to itself.
    """
    case, requirements, killed = runs[-1]
    ends = "; ".join(
        f"killed by signal {by} in the case {at!r}" if by else "ended by itself"
        for at, _, by in runs
    )
    if killed and (len(set(map(tuple, runs))) > 1 or int(killed) == signal.SIGKILL):
        sys.exit(
            f"score: the machine, not the rule, seems to have ended mutant {number}: {ends}. Run"
            " the command again. After signal 9, look for a lack of memory"
        )
    if not killed and len(runs) > 1:
        print(f"mutant {number} ran again: {ends}", file=sys.stderr)
    return case, requirements.split()


def run(program, vectors, count, jobs):
    """Returns by number: the case that notices the mutant, and its requirements."""
    parts = [(1 + count * job // jobs, count * (job + 1) // jobs) for job in range(jobs)]
    children = [
        subprocess.Popen(
            [program, vectors, str(first), str(last)], stdout=subprocess.PIPE, text=True
        )
        for first, last in parts
    ]
    runs = collections.defaultdict(list)
    for number, *result in [row for child in children for row in read(child.communicate()[0])]:
        runs[number].append(result)
    if any(child.returncode for child in children) or len(runs) != count:
        sys.exit(f"score: the program gave results for {len(runs)} of {count} mutants")
    return {number: settle(number, of) for number, of in runs.items()}


def judge(mutants, results, reasons):
    """The number of mutants by file and kind, and what is wrong with the list of equivalent
    mutants."""
    counts, wrong, unused = collections.Counter(), [], set(reasons)
    for number, file, line, place, change in mutants:
        case, _ = results[number]
        listed = (file, place, change) in reasons
        unused.discard((file, place, change))
        kind = (
            "noticed"
            if case
            else (
                "equivalent"
                if listed
                else "unit test" if (file, place, change) in LEFT_TO_UNIT_TESTS else "missed"
            )
        )
        counts[file, kind] += 1
        if case and listed:
            wrong.append(
                f"{file}:{line}: {place}: {change}: is listed in {EQUIVALENT.name}, but the case"
                f" {case!r} notices it; delete the line"
            )
        if kind == "missed":
            wrong.append(
                f"{file}:{line}: {place}: {change}: no vector notices it. In spec/cases, add a"
                " case or move one to the new limit. If no client can notice the change, add the"
                f" reason to {EQUIVALENT.name}"
            )
    return counts, wrong + [
        f"{': '.join(key)}: is listed in {EQUIVALENT.name}, but the rule has no such operator,"
        " constant or statement; delete the line"
        for key in sorted(unused)
    ]


def compare(page, counts, by_properties):
    """What is wrong with the numbers in docs/testing.md."""
    noticed, equivalent, tested = (
        sum(count for (_, of), count in counts.items() if of == kind) for kind in KINDS[:3]
    )
    sentence = (
        f"{counts.total():,} changes. The test vectors alone notice {noticed:,}, and unit tests"
        f" {tested} more. The other {equivalent:,} "
    )
    sentences = sentence, f"The properties alone notice {by_properties:,} of these changes"
    return [
        f"{PAGE.name}: the score has other numbers now. Write: {text}…"
        for text in sentences
        if text not in page
    ]


def main(program, mutants, vectors, jobs, report):
    listed = read(pathlib.Path(mutants).read_text(encoding="utf-8"))
    results, stories = (
        run(program, cases, len(listed), int(jobs)) for cases in (vectors, "--properties")
    )
    listed = [
        (number, file, line, place, change)
        for number, file, line, place, change in listed
        if (file, place, change) != UNDEFINED
    ]
    counts, wrong = judge(
        listed,
        results,
        {tuple(key): why for *key, why in read(EQUIVALENT.read_text(encoding="utf-8"))[1:]},
    )
    by_properties = collections.Counter(file for number, file, *_ in listed if stories[number][0])
    requirements = collections.Counter(name for _, cited in results.values() for name in cited)
    rows = [
        f"{file}:{line}\t{place}\t{change}\t{results[number][0]}\t"
        f"{' '.join(results[number][1])}\t{stories[number][0]}\n"
        for number, file, line, place, change in listed
    ]
    pathlib.Path(report).write_text(
        "line\tplace\tchange\tnoticed by the case\trequirements\tnoticed by a property in\n"
        + "".join(rows),
        encoding="utf-8",
    )
    print(f"Mutants noticed first by the vectors of each requirement ({report} lists them):")
    print("  " + "  ".join(f"{name} {count}" for name, count in sorted(requirements.items())))
    print(
        f"\n{'src/core/strict':20} "
        + " ".join(f"{kind:>11}" for kind in KINDS)
        + "  by the properties alone"
    )
    for shown in sorted({file for file, _ in counts}) + ["all"]:
        kinds = [
            sum(n for (file, of), n in counts.items() if of == kind and shown in (file, "all"))
            for kind in KINDS
        ]
        alone = by_properties.total() if shown == "all" else by_properties[shown]
        print(
            f"{shown:20} "
            + " ".join(f"{count:11}" for count in kinds)
            + f" {alone:15} = {alone / sum(kinds):4.0%}"
        )
    wrong = wrong or compare(PAGE.read_text(encoding="utf-8"), counts, by_properties.total())
    if wrong:
        sys.exit("\n" + "\n".join(wrong))


if __name__ == "__main__":
    main(*sys.argv[1:])
