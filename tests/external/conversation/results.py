"""Writes the page with the results of all conversations, or checks it.

    results.py write RESULTS RUN…    writes the page RESULTS
    results.py check RESULTS RUN…    exits with 1 if the page differs from these runs

RUN: the output of sidestep_conversation for one release, with the columns release, scenario,
verdict, number of plays, differences.
"""
import collections
import pathlib
import sys

SIGNS = {"equal": "=", "different": "**X**", "skipped": "–"}
HEAD = """# Results with published Java producers

`./dev slow conversation --write` creates this page; \
[tests/external/conversation](../tests/external/conversation/README.md) describes the test. A \
column is a release of the Java client.

- `=`: the Java client behaves like sidestep's send loop for this release.
- `–`: the scenario cannot be compared for this release; the reasons are below the table.
"""


def played(files):
    """{(scenario, release): (verdict, differences, number of plays)}, in the order of the files."""
    found = {}
    for file in files:
        for line in pathlib.Path(file).read_text(encoding="utf-8").splitlines():
            release, scenario, verdict, plays, why = line.split("\t")
            found[scenario, release] = verdict, why, int(plays)
    return found


def table(found):
    scenarios, releases = (list(dict.fromkeys(place[i] for place in found)) for i in (0, 1))
    lines = [["scenario", *releases], ["---"] * (len(releases) + 1)]
    lines += [
        [
            scenario,
            *(SIGNS[found[scenario, r][0]] if (scenario, r) in found else "" for r in releases),
        ]
        for scenario in scenarios
    ]
    return "".join("| " + " | ".join(line) + " |\n" for line in lines)


def reasons(found):
    """The reasons for skipped scenarios, one per line."""
    why = collections.defaultdict(lambda: collections.defaultdict(list))
    for (scenario, release), (verdict, words, _) in found.items():
        if verdict == "skipped":
            why[words][scenario].append(release)
    lines = [
        f"- {words}: "
        + "; ".join(f"{scenario} ({', '.join(releases)})" for scenario, releases in places.items())
        + "\n"
        for words, places in why.items()
    ]
    return "".join(["Not compared:\n\n", *lines]) if lines else ""


def again(found):
    """The scenarios that were equal only after several plays. They may hide a difference that
    occurs sometimes."""
    plays = [plays for verdict, _, plays in found.values() if verdict != "skipped"]
    more = collections.defaultdict(list)
    for (scenario, release), (verdict, _, n) in found.items():
        if verdict != "skipped" and n > 1:
            more[scenario].append(f"{release}, {n} times")
    return (
        f"{sum(map(len, more.values()))} of {len(plays)} conversations were repeated, because"
        " timing depends on the load of the machine; the largest number of plays was"
        f" {max(plays, default=0)}:\n\n"
        + "".join(f"- {scenario}: {'; '.join(places)}\n" for scenario, places in more.items())
    )


def page(found):
    return "\n".join([HEAD, table(found), again(found), reasons(found)])


def signs(text):
    """{(scenario, release): sign} from the table of a page."""
    rows = [
        [cell.strip() for cell in line.strip("|").split("|")]
        for line in text.splitlines()
        if line.startswith("|")
    ]
    head = rows[0] if rows else []
    return {(row[0], release): sign for row in rows[2:] for release, sign in zip(head[1:], row[1:])}


def main():
    what, results, *files = sys.argv[1:]
    results, found = pathlib.Path(results), played(files)
    if what == "write":
        results.write_text(page(found), encoding="utf-8")
        return 0
    known = signs(results.read_text(encoding="utf-8"))
    differences = [
        f"{release}: {scenario}: {verdict}, but {results} has"
        f" {known.get((scenario, release), 'no result')}"
        for (scenario, release), (verdict, *_) in found.items()
        if known.get((scenario, release)) != SIGNS[verdict]
    ]
    played_releases = {release for _, release in found}
    differences += [
        f"{release}: {scenario}: missing in this run, but {results} has a result"
        for scenario, release in known
        if release in played_releases and (scenario, release) not in found
    ]
    print(
        "\n".join(differences),
        end="\nUpdate the page with: ./dev slow conversation --write\n" if differences else "",
    )
    return 1 if differences else 0


if __name__ == "__main__":
    sys.exit(main())
