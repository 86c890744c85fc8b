"""Formats the results as Markdown."""


def table(head, rows):
    widths = [max(len(line[i]) for line in [head, *rows]) for i in range(len(head))]

    def line(cells):
        return "| " + " | ".join(cell.ljust(width) for cell, width in zip(cells, widths)) + " |"

    rule = "|" + "|".join("-" * (width + 2) for width in widths) + "|"
    return "\n".join([line(head), rule, *map(line, rows)])


def of_kinds(record):
    """Lists the kinds of send whose messages were stored, and those that were refused."""
    # The record is in the order of completion, which varies between runs.
    sends = sorted((line for line in record if "kind" in line), key=lambda send: send["n"])
    lines = []
    for label, failed in ("Stored", False), ("Refused", True):
        names = [
            "named queue" if send["kind"].startswith("queue ") else send["kind"]
            for send in sends
            if (send["outcome"] == "failed") == failed
        ]
        if names:
            lines.append(f"- {label} ({len(names)} messages): {'; '.join(dict.fromkeys(names))}.")
    return "\n".join(lines)
