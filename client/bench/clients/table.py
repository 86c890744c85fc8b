"""Formats the results of a run as Markdown tables: medians, ratios, noise and failures."""

import statistics

OURS = "sidestep"
PRODUCER = "producer"
JAVA = "Java"
GO = "Go"
BARE = "bare"
CLIENTS = (OURS, PRODUCER, JAVA, GO, BARE)

# (label of the row, name of the figure, format)
RATE = ("messages per second", "rate", "{:,.0f}")
P50 = ("p50, µs", "p50_us", "{:.0f}")
P99 = ("p99, µs", "p99_us", "{:.0f}")
CPU = ("CPU per message, µs", "cpu_us", "{:.1f}")
PEAK = ("peak memory, MiB", "peak_mib", "{:.0f}")
ROWS = {"async": (RATE, CPU, PEAK), "batches": (RATE, CPU, PEAK), "sync": (P50, P99, CPU, PEAK)}


class Section:
    """One measurement: a client sends `warm_up` messages, then `count` measured ones. `kind` is
    async, batches or sync, `body` a size in bytes."""

    def __init__(self, kind, body, warm_up, count):
        self.kind = kind
        self.body = body
        self.warm_up = warm_up
        self.count = count

    def __str__(self):
        return (
            f"{self.kind}, {self.body // 1024} KiB"
            if self.body >= 1024
            else f"{self.kind}, {self.body} B"
        )


def of_round(measured):
    """The figures of one round. Failed sends do not count as messages."""
    stored = measured["sent"] - measured["failed"]
    return {
        "rate": stored / measured["seconds"],
        "cpu_us": measured["cpu_seconds"] * 1e6 / stored if stored else float("inf"),
        "p50_us": measured["p50_us"],
        "p99_us": measured["p99_us"],
        "peak_mib": measured["peak_kib"] / 1024,
    }


def brief(section, measured):
    """The figures of one round in one line."""
    figures = of_round(measured)
    return ", ".join(
        f"{label} {form.format(figures[name])}" for label, name, form in ROWS[section.kind]
    ) + (f", {measured['failed']} failed" if measured["failed"] else "")


class Figures:
    """The results of one client in one section. `rounds` has None for each round that failed."""

    def __init__(self, rounds):
        self.rounds = [measured for measured in rounds if measured]
        self.failed = sum(measured["failed"] for measured in self.rounds)
        self.sent = sum(measured["sent"] for measured in self.rounds)
        self.lost = len(rounds) - len(self.rounds)
        self.is_good = bool(self.rounds) and not self.failed and not self.lost

    def median(self, name):
        return (
            statistics.median(of_round(measured)[name] for measured in self.rounds)
            if self.rounds
            else None
        )

    def spread(self, name):
        """The largest figure of the rounds divided by the smallest, or None if that is unknown."""
        values = [of_round(measured)[name] for measured in self.rounds]
        if not self.is_good or len(values) < 2 or not min(values):
            return None
        return max(values) / min(values)

    def text(self, name, form):
        return (
            form.format(self.median(name)) + ("" if self.is_good else " (!)")
            if self.rounds
            else "-"
        )

    def complaint(self):
        """Why these figures cannot be compared; empty if they can."""
        failed = f"{self.failed} of {self.sent} sends failed" if self.failed else ""
        lost = (
            f"{self.lost} of {self.lost + len(self.rounds)} rounds ended with an error"
            if self.lost
            else ""
        )
        return " and ".join(filter(None, (failed, lost)))


def ratio(ours, theirs, name):
    """Our figure divided by theirs, or None if one of them cannot be compared."""
    if not (ours.is_good and theirs.is_good and theirs.median(name)):
        return None
    return ours.median(name) / theirs.median(name)


def written(value):
    return "-" if value is None else f"{value:.2f}"


def row(cells):
    return "| " + " | ".join(cells) + " |"


def of_servers(sections, figures, versions):
    """The table for one kind of servers. `figures`: {(section, client): Figures}; `versions`:
    {client: version} of the measured clients."""
    clients = [client for client in CLIENTS if client in versions]
    others = [client for client in clients if client in (JAVA, GO)]
    lines = [
        row(
            [
                "",
                *(f"{client} {versions[client]}".strip() for client in clients),
                *(f"{OURS} / {client}" for client in others),
                "noise",
            ]
        ),
        row(["---", *["---:"] * (len(clients) + len(others) + 1)]),
    ]
    for section in sections:
        of = {client: figures[str(section), client] for client in clients}
        for label, name, form in ROWS[section.kind]:
            ratios = [written(ratio(of[OURS], of[client], name)) for client in others]
            spreads = filter(None, (of[client].spread(name) for client in (OURS, *others)))
            lines.append(
                row(
                    [
                        f"{section}: {label}",
                        *(of[client].text(name, form) for client in clients),
                        *ratios,
                        written(max(spreads, default=None)),
                    ]
                )
            )
    flagged = [
        f"(!) {client}, {section}: {figures[str(section), client].complaint()}."
        for section in sections
        for client in clients
        if figures[str(section), client].complaint()
    ]
    return "\n".join(lines + [""] * bool(flagged) + flagged)


def targets(sections, figures, decoder):
    """The table of targets, with the result of this run. `decoder`: {form of the header: bytes per
    second}."""
    lines = [("target", "this run"), ("---", "---:")]
    for section in sections:
        of = {client: figures.get((str(section), client), Figures([])) for client in CLIENTS}
        if section.kind == "sync":
            lines.append(
                (
                    f"{section}: p50, sidestep / Java: below 1",
                    written(ratio(of[OURS], of[JAVA], "p50_us")),
                )
            )
        elif section.kind == "async":
            lines.append(
                (
                    f"{section}: messages per second, sidestep / Java: at least 2",
                    written(ratio(of[OURS], of[JAVA], "rate")),
                )
            )
        ratios = [
            value for client in (JAVA, GO) if (value := ratio(of[OURS], of[client], "cpu_us"))
        ]
        lines.append(
            (
                f"{section}: CPU per message, sidestep / the better of Java and Go: below 1",
                written(max(ratios, default=None)),
            )
        )
    for form, rate in decoder.items():
        lines.append(
            (f"decoding requests with 4 KiB, {form} header, GB/s: at least 1", f"{rate / 1e9:.2f}")
        )
    return "\n".join(map(row, lines))
