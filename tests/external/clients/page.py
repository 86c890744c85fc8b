"""Writes the text of docs/clients.md."""

import collections
import json
import os
import re

from .install import CLIENTS, ROOT
from .real_cluster import VERSION
from .rows import ALWAYS, NOT_RUN, SOMETIMES

CASES = {case["id"]: case for case in json.loads((ROOT / "tools/check/cases.json").read_bytes())}
# The kinds of fault, and their requirements. The last kind has all others.
KINDS = {
    "a broker is killed": "DL-2 DL-4",
    "a broker refuses messages": "DL-3",
    "a broker hangs": "DL-22",
    "a server is slow": "DL-13 DL-23",
    "a broker recovers": "DL-5 DL-6 DL-17 DL-28 DL-29",
    "routes": "DL-1 DL-7",
    "name servers": "DL-18 DL-24",
    "keys": "DL-9",
    "spread": "DL-10 DL-12",
    "other": "",
}
SHORTER = {  # for the cells
    r", slowest.*|: .*|^the program ": "",
    r".* (\d+) % of the throughput is lost": r"−\1 % throughput",
    r"(\d+) of (\d+) ": r"\1/\2 ",
    r"sends to \w+ still fail (\d+) s.*": r"fail for \1 s",
    r"sends to \w+ still use the old route.*": "keeps an old route",
    "sends fail": "fail",
    ".* after the end of its input": "no clean exit",
    "^(exited with|was ended).*": "the program ends",
    "fails each of its first.*": "all fail",
    r"(broker \w|a new queue) gets nothing in": "unused for",
    r"(broker \w|a new queue) gets a message after (\d+)\.\d+": r"unused for \2",
    "messages leave their key's queue if the route.*": "move if reordered",
    "messages leave their key's queue.*": "move",
    "sends go to a queue that no route offers": "are misrouted",
    ".* messages change their id": "a retry has a new id",
    "messages arrive with another body": "are damaged",
    "sends use the old route": "are misrouted",
    r"\d+ new processes start at 1 queue": "same first queue",
}
RARE = "rare-keys"
# These cases share a column with very different ones, so their cells name the situation.
SITUATIONS = {
    "one-killed": "1 down",
    "down-at-start": "1 down",
    "two-killed": "2 down",
    "rolling-restart": "rolling restart",
    "ipv6": "IPv6",
    "telemetry-fails": "telemetry fails",
}

TEXT = """# Scorecard of published clients

We ran the [{cases} cases](../spec/check.md) of [`sidestep check`](test-your-client.md) against \
each client, except where marked, and tried to reproduce each failure on real servers. Only our \
own client was developed against these cases. `./dev slow clients --write` generates this page.

Each cell shows the worst result for one kind of fault, and clients are ranked by how many kinds \
are broken or weak. A ✓ means *good*, plain text means *weak*, and bold text means *broken*. \
A dash means that the fault was not judged, and † that the failure was not reproduced on real \
servers. [scorecard.tsv](../tests/external/clients/scorecard.tsv) has the details of every failure.

[The grade](../spec/check.md#grades) depends on the violated requirement, not on the count. \
Failing with one of three brokers down is broken, because a single retry elsewhere would succeed, \
whereas failing with two down or during a rolling restart is only weak.

{table}

- A send that *fails* returns an error, so the message is not lost silently.
- A message *moves* if it goes to a different queue than earlier ones with its key. This is weak \
if it happens only when the route is reordered.
- *Throughput* is that of a single-threaded sender.
- A *rare key* has the hash −2^31 in Java, as one in four billion does.
- {remoting_only} cases do not apply to gRPC, where the proxy chooses the queue.
- A ✓ was observed only on emulated servers, and intermittent bugs can be missed.{not_run}

## Settings

Clients use their default settings unless noted here.

{settings}

## Results that vary

All counts come from one run, and another run may give other counts. The following failures \
occurred in some runs and not in others. We repeat a case only if it differs from the scorecard, \
so there may be more.

{varying}

## Reproduction on real servers

Real servers confirmed {confirmed} failures. Another {others} could not be reproduced, and \
this page omits {refuted} that they refuted. The cluster has a name server and three {version} \
brokers, unless the failure's row names another release. Each broker runs inside a proxy in local \
mode, and for IPv6 behind a relay. A failure is confirmed if one of two runs violates the same \
requirement, with the same grade and symptom. That is tried when a failure first appears, so the \
figure from real servers may come from an earlier form of the case or of the client's program.
"""


def kind_of(row):
    """A crash, a hang or a missing result counts for the fault of its case."""
    is_of_the_case = row.requirement in ("DL-16", "")
    requirement = CASES[row.case]["requirement"] if is_of_the_case else row.requirement
    return next((kind for kind, own in KINDS.items() if requirement in own.split()), "other")


def brief(row):
    if row.case == RARE and "sends fail" in row.figure:
        return "rare keys fail"
    text = row.figure
    for long, short in SHORTER.items():
        text = re.sub(long, short, text)
    if row.case in SITUATIONS and text.endswith(("fail", "ends")):
        text += f" ({SITUATIONS[row.case]})"
    return text


def harm(row):
    """Orders failures from the mildest to the worst."""
    if fraction := re.match(r"(\d+)/(\d+)", brief(row)):
        share = int(fraction[1]) / int(fraction[2])
    elif percent := re.match(r"−(\d+)", brief(row)):
        share = int(percent[1]) / 100
    else:
        share = 1
    return row.grade == "broken", row.frequency == ALWAYS, row.status == "confirmed", share


def mark(row):
    text = " in some runs" if row.frequency == SOMETIMES else ""
    return text if row.status == "confirmed" else text + " †"


def full_figure(row):
    return re.sub(", slowest.*", "", row.figure).replace("<", "&lt;") + mark(row)


class Score:
    """What the page says about one client."""

    def __init__(self, client, rows):
        own = [row for row in rows if row.client == client["name"]]
        self.client = client
        self.failures = [row for row in own if row.requirement and row.status != "refuted"]
        self.not_judged = {row.case for row in own if not row.requirement}
        self.incomplete = {kind_of(row) for row in own if row.grade == NOT_RUN}
        # the worst failure of each kind
        self.worst = {kind_of(row): row for row in sorted(self.failures, key=harm)}

    def counts(self):
        grades = [row.grade for row in self.worst.values()]
        return grades.count("broken"), grades.count("weak")

    def cell(self, kind):
        return self.result(kind) + (" ‡" if kind in self.incomplete else "")

    def result(self, kind):
        if row := self.worst.get(kind):
            text = brief(row) + mark(row)
            return f"**{text}**" if row.grade == "broken" else text
        return "–" if kind == "keys" and "keys" in self.not_judged else "✓"

    def table_row(self):
        program = os.path.normpath("../tests/external/clients/" + self.client["program"])
        language = self.client["language"] + (", gRPC" if self.client.get("grpc") else "")
        link = f"[{self.client['title']}]({program})"
        return [link, language, *map(str, self.counts()), *map(self.cell, KINDS)]

    def settings(self):
        """Empty if the client has its default settings."""
        text = self.client.get("settings", "")
        return text and f"- **{self.client['title']}.** {text}"

    def varying_results(self):
        return [
            f"- {self.client['title']}, `{row.case}`: {full_figure(row)}"
            for row in self.failures
            if row.frequency == SOMETIMES
        ]


def note_on_cases_not_run(rows):
    cases = ", ".join(sorted({f"`{row.case}`" for row in rows if row.grade == NOT_RUN}))
    return cases and f"\n- ‡ means that a newer case has not been run on this client: {cases}."


def page(rows):
    scores = sorted((Score(client, rows) for client in CLIENTS), key=Score.counts)
    table = [
        ["client", "language", "broken", "weak", *KINDS],
        ["---", "---", "---:", "---:", *["---"] * len(KINDS)],
        *(score.table_row() for score in scores),
    ]
    statuses = collections.Counter(row.status for row in rows if row.status)
    return TEXT.format(
        cases=len(CASES),
        remoting_only=sum("remoting_only" in case for case in CASES.values()),
        not_run=note_on_cases_not_run(rows),
        version=VERSION,
        confirmed=statuses.pop("confirmed", 0),
        refuted=statuses.pop("refuted", 0),
        others=statuses.total(),
        table="\n".join(f"| {' | '.join(line)} |" for line in table),
        varying="\n".join(line for score in scores for line in score.varying_results()),
        settings="\n".join(filter(None, map(Score.settings, scores))),
    )
