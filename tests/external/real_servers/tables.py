"""Formats the results as Markdown tables."""


def table(head, rows):
    widths = [max(len(line[i]) for line in [head, *rows]) for i in range(len(head))]

    def line(cells):
        return "| " + " | ".join(cell.ljust(width) for cell, width in zip(cells, widths)) + " |"

    return "\n".join(
        [line(head), "|" + "|".join("-" * (width + 2) for width in widths) + "|", *map(line, rows)]
    )


def of_kinds(record, tally):
    """The table of healthy servers: the number of messages for each kind of send."""
    kinds = {}
    for send in record:
        if "kind" in send:
            kinds.setdefault(
                "named queue" if send["kind"].startswith("queue ") else send["kind"], []
            ).append(send)
    rows = []
    for kind, sends in kinds.items():
        failed = sum(send["outcome"] == "failed" for send in sends)
        rows.append([kind, str(len(sends)), str(len(sends) - failed), str(failed)])
    rows.append(["all", str(tally.sent), str(tally.stored), str(tally.failed)])
    return table(["kind of send", "sent", "stored", "refused"], rows)
