"""Writes the text of docs/clients.md."""
import collections
import os
import re

from confirm import CASES
from install import CLIENTS
from real_cluster import VERSION

# The kinds of fault, and their requirements. The last kind has all others.
KINDS = {
    "a broker is killed": "DL-2 DL-4",
    "a broker refuses messages": "DL-3",
    "a broker is silent": "DL-22",
    "a server is slow": "DL-13 DL-23",
    "a broker returns": "DL-5 DL-6 DL-17 DL-28 DL-29",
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
    "^(exited with|was ended).*": "the program ends",
    "fails each of its first.*": "all fail",
    r"(broker \w|a new queue) gets nothing in": "unused for",
    r"(broker \w|a new queue) gets a message after (\d+)\.\d+": r"unused for \2",
    "messages leave their key's queue.*": "move",
    "sends go to a queue that no route offers": "go astray",
    ".* messages change their id": "a retry has a new id",
    "messages arrive with another body": "are damaged",
    "sends use the old route": "go astray",
    r"\d+ new processes start at 1 queue": "same first queue",
}
RARE = "rare-keys"

TEXT = """# Published producer clients

What do the producers of RocketMQ clients do when brokers fail? [`sidestep \
check`](test-your-client.md) played [{cases} cases](../spec/check.md) with each client, and \
real servers played each failure again. `./dev slow clients --write` wrote this page.

Each column is a kind of fault, and a cell shows its worst case. ✓ is good, and – is not judged. \
Plain text is *weak*: users suffer. **Bold text** is *broken*: the client's own maintainers would \
call it a bug. † marks a failure that real servers have not shown.

The counts are kinds of fault, so one missing retry does not count in every case that it spoils. \
The client with the fewest broken kinds comes first; then the weak kinds decide. \
Our producer was developed with these cases, and the other clients were not.

{table}

- A send that *fails* returns an error to its caller. The message is not lost silently.
- A message that *moves* goes to another queue than earlier ones with its key. One that *goes \
astray* goes to a queue that is not writable.
- *Throughput* is that of a sender with one thread.
- A *rare key* has the hash −2^31 in Java, like one key in four billion.
- A real proxy chooses the queue, so {remoting_only} cases are not played for gRPC.
- A ✓ was seen only with the servers of `sidestep check`. A few faults show only by chance.

## Settings, and what is broken

Each client has its default settings, unless this list names others. \
[scorecard.tsv](../tests/external/clients/scorecard.tsv) also has each weak case, and the figures \
of the real servers.

{findings}

## The real servers

They confirmed {confirmed} failures, and have not shown {others}. They refuted {refuted}, which \
this page leaves out.

They are a name server and three brokers {version}, each inside a proxy in local mode. \
[Signals, a firewall, strace and the admin protocol](../tests/external/clients/real_cluster.py) \
cause the faults. If a kill shows nothing, the firewall also hides it from the name server, as \
after a crash of the machine.
"""


def kind_of(row):
    """A crash or a hang counts for the fault that has caused it."""
    requirement = CASES[row.case]["requirement"] if row.requirement == "DL-16" else row.requirement
    return next((kind for kind, own in KINDS.items() if requirement in own.split()), "other")


def brief(row):
    if row.case == RARE and "sends fail" in row.figure:
        return "rare keys fail"
    text = row.figure
    for long, short in SHORTER.items():
        text = re.sub(long, short, text)
    return text


def harm(row):
    share = re.match(r"(\d+)/(\d+)|−(\d+)", brief(row))
    size = 1 if not share else int(share[3]) / 100 if share[3] else int(share[1]) / int(share[2])
    return row.grade == "broken", row.status == "confirmed", size


def mark(row):
    return "" if row.status == "confirmed" else " †"


class Score:
    """What the page says about one client."""

    def __init__(self, client, rows):
        own = [row for row in rows if row.client == client["name"]]
        self.client = client
        self.failures = [row for row in own if row.requirement and row.status != "refuted"]
        self.not_judged = {row.case for row in own if not row.requirement}
        # the worst failure of each kind
        self.worst = {kind_of(row): row for row in sorted(self.failures, key=harm)}

    def counts(self):
        grades = [row.grade for row in self.worst.values()]
        return grades.count("broken"), grades.count("weak")

    def cell(self, kind):
        if row := self.worst.get(kind):
            text = brief(row) + mark(row)
            return f"**{text}**" if row.grade == "broken" else text
        return "–" if kind == "keys" and "keys" in self.not_judged else "✓"

    def table_row(self):
        program = os.path.normpath("../tests/external/clients/" + self.client["program"])
        language = self.client["language"] + (", gRPC" if self.client.get("grpc") else "")
        link = f"[{self.client['title']}]({program})"
        return [link, language, *map(str, self.counts()), *map(self.cell, KINDS)]

    def paragraph(self):
        """Empty if the client has its default settings, and nothing is broken."""
        broken = [
            f"\n    - `{row.case}`: {re.sub(', slowest.*', '', row.figure)}{mark(row)}"
            for row in self.failures
            if row.grade == "broken"
        ]
        settings = self.client.get("settings", "")
        start = f"- **{self.client['title']}.** {settings}".strip()
        return start + "".join(broken).replace("<", "&lt;") if settings or broken else ""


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
        version=VERSION,
        confirmed=statuses.pop("confirmed", 0),
        refuted=statuses.pop("refuted", 0),
        others=statuses.total(),
        table="\n".join(f"| {' | '.join(line)} |" for line in table),
        findings="\n".join(filter(None, map(Score.paragraph, scores))),
    )
