"""Writes the text of docs/clients.md."""
import collections
import os
import re

from confirm import CASES, MEANS, SERVERS
from install import CLIENTS

COLUMNS = {
    "no trouble": "healthy many-queues burst first-queue",
    "a broker is killed": "one-killed down-at-start burst-one-killed stays-down",
    "two are killed": "two-killed rolling-restart",
    "a broker hangs": "one-frozen one-grey burst-one-grey",
    "brokers are slow": "one-slow all-slow",
    "a broker refuses messages": (
        "one-busy one-unavailable one-resets only-broker-blips fair-shares"
    ),
    "no send can succeed": "no-queue all-frozen all-unavailable answer-lost",
    "a broker is reachable again": "recovers all-down-one-back dropped-connection",
    "routes": "new-broker more-queues new-topic read-only master-missing name-server-down",
    "keys": "keys keys-route-order",
}
SHORTER = {  # for the cells
    r", slowest.*|: .*|^the program ": "",
    r".* (\d+ %) of the throughput is lost": r"−\1 throughput",
    "sends fail": "fail",
    "^exited with.*": "the program ends",
    r"broker \w gets nothing in": "unused for",
    "messages leave their key's queue": "move",
    "sends go to a queue that no route offers": "go astray",
    r"\d+ new processes start at 1 queue": "same first queue",
    r"broker \w gets a message after (\d+)\.\d+": r"unused for \1",
}
ORDER = " ".join(COLUMNS.values()).split()
assert sorted(ORDER) == sorted(CASES), "put each case of cases.json into one of COLUMNS"

TEXT = """# Published producer clients

What do the producers of RocketMQ clients do when brokers fail? [`sidestep \
check`](test-your-client.md) played [{cases} cases](../spec/check.md) with each client.
Each failure was then played again on real servers. `./dev slow clients --write` did both, and \
wrote this page.

A cell shows the worst case of its column. ✓ is good, plain text is weak, and **bold text** is \
broken. – is not judged. † marks a failure that real servers have not shown.
The client with the fewest broken cases comes first; then the weak cases decide. Our producer was \
developed with these cases, and the other clients were not.

{table}

- A send that *fails* returns an error to its caller. The message is not lost silently.
- A message that *moves* goes to another queue than earlier ones with its key. One that *goes \
astray* goes to a queue that is not writable.
- *Throughput* is that of a sender with one thread.
- A real proxy chooses the queue. So {about_queues} cases about queues are not played for gRPC.
- Only failures are played on real servers. A ✓ was seen only with the servers of `sidestep check`.
- A few faults show only by chance, so another run may give another grade in a few cases.
- Each client has its default settings, unless its section names others.

## Findings

The real servers confirmed {confirmed} failures, and have not shown {others}. They refuted \
{refuted}, which this page leaves out; [scorecard.tsv](../tests/external/clients/scorecard.tsv) \
has them.

{findings}

## The real servers

{servers}

| in a case | on real servers |
|---|---|
{means}
"""


def symptom(figures):
    """Leaves out the figures that show nothing wrong."""
    parts = [part for part in figures.split("; ") if not part.startswith("0 of")]
    return "; ".join(parts) or figures


def brief(figures):
    text = symptom(figures).split("; ")[0]
    for long, short in SHORTER.items():
        text = re.sub(long, short, text)
    return text


def harm(row):
    failed = re.match(r"(\d+) of \d+ fail", brief(row.figures))
    return row.grade == "broken", row.status == "confirmed", int(failed[1]) if failed else 0


def cell(cases, rows, failures):
    if own := [row for row in failures if row.case in cases]:
        worst = max(own, key=harm)
        text = brief(worst.figures) + ("" if worst.status == "confirmed" else " †")
        return f"**{text}**" if worst.grade == "broken" else text
    return "–" if set(cases) <= {row.case for row in rows if row.grade == "not judged"} else "✓"


def finding(row):
    real = (
        f"Real servers: {symptom(row.real_figures)}"
        if row.status == "confirmed"
        else f"† {row.real_figures[:1].upper()}{row.real_figures[1:]}"
    )
    grade = "**broken**" if row.grade == "broken" else row.grade
    return (
        f"- {CASES[row.case]['title'].capitalize()} ({grade}): {symptom(row.figures)}. {real}."
        .replace("<", "&lt;")
    )


def section(client, rows, failures):
    program = os.path.normpath("../tests/external/clients/" + client["program"])
    about = (
        f"[The program]({program})."
        f" {client.get('settings', '')}"
        f"{'' if failures else ' No finding.' if rows else ' It has not been run.'}"
    )
    return (
        f"### {client['title']}\n\n{' '.join(about.split())}\n\n"
        f"{os.linesep.join(map(finding, failures))}".strip()
    )


def page(rows):
    rows = sorted(rows, key=lambda row: (row.grade, ORDER.index(row.case)))
    own = {
        client["name"]: [row for row in rows if row.client == client["name"]] for client in CLIENTS
    }
    failures = {
        name: [row for row in each if row.status not in ("", "refuted")]
        for name, each in own.items()
    }
    counts = {
        name: [sum(row.grade == grade for row in each) for grade in ("broken", "weak")]
        for name, each in failures.items()
    }
    clients = sorted(CLIENTS, key=lambda client: (not own[client["name"]], counts[client["name"]]))
    table = [
        ["client", "language", "broken", "weak", *COLUMNS],
        ["---", "---", "---:", "---:", *["---"] * len(COLUMNS)],
    ]
    for client in clients:
        name, anchor = client["name"], re.sub(r"[^\w -]", "", client["title"].lower()).replace(
            " ", "-"
        )
        start = [
            f"[{client['title']}](#{anchor})",
            client["language"] + (", gRPC" if client.get("grpc") else ""),
        ]
        cells = [
            *map(str, counts[name]),
            *(cell(cases.split(), own[name], failures[name]) for cases in COLUMNS.values()),
        ]
        table.append(start + (cells if own[name] else ["", "", *["not run"] * len(COLUMNS)]))
    statuses = collections.Counter(row.status for row in rows if row.status)
    return TEXT.format(
        cases=len(CASES),
        about_queues=sum("about_queues" in case for case in CASES.values()),
        servers=SERVERS,
        confirmed=statuses.pop("confirmed", 0),
        refuted=statuses.pop("refuted", 0),
        others=statuses.total(),
        table="\n".join(f"| {' | '.join(line)} |" for line in table),
        means="\n".join(f"| `{word}` | {how} |" for word, how in MEANS.items()),
        findings="\n\n".join(
            section(client, own[client["name"]], failures[client["name"]]) for client in clients
        ),
    )
