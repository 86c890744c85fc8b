"""The rows of scorecard.tsv, and how new runs compare with them.

Timing and random numbers decide some failures of published clients, so a single run that differs
from the scorecard proves nothing. A case has changed only if every run differs.
"""

import pathlib
import typing

FILE = pathlib.Path(__file__).with_name("scorecard.tsv")
ALWAYS = "always"
SOMETIMES = "sometimes"
NOT_RUN = "not run"  # the grade of a case that is newer than the measurement of its client
KILL_WAS_HIDDEN = "; while the name server still lists the killed broker"  # ends a real_figure


class Row(typing.NamedTuple):
    """A violated requirement, or a case that is not judged or not run. Good cases have no row."""

    client: str
    case: str
    grade: str
    frequency: str = ALWAYS  # SOMETIMES if runs with and without this result have been seen
    requirement: str = ""
    figure: str = ""
    status: str = ""  # on real servers: "confirmed", "refuted" or "not shown"
    real_figure: str = ""

    @property
    def name(self):
        """Identifies the result. It has no figures, because they differ in every run."""
        return f"{self.client} {self.case} {self.grade} {self.requirement}".strip()


def read_rows():
    _header, *lines = FILE.read_text(encoding="utf-8").splitlines()
    return [Row(*line.split("\t")) for line in lines]


def write_rows(rows):
    with open(FILE, "w", encoding="utf-8") as stream:
        for row in [Row._fields, *rows]:
            fields = [" ".join(field.split()) for field in row]
            print("\t".join(fields).rstrip(), file=stream)


def combine_runs(runs):
    """One row for each result in these runs of a case. A run is a list of rows."""
    combined = []
    for name, row in {row.name: row for run in runs for row in run}.items():
        is_in_every_run = all(name in names_of(run) for run in runs)
        combined.append(row._replace(frequency=ALWAYS if is_in_every_run else SOMETIMES))
    return combined


def changes(recorded, runs):
    """How these runs of a case differ from its recorded rows: the new rows if every run has one,
    and the stable rows that no run has shown."""
    known = names_of(recorded)
    measured = combine_runs(runs)
    changed = [
        row for row in recorded if row.frequency == ALWAYS and row.name not in names_of(measured)
    ]
    if all(names_of(run) - known for run in runs):
        changed += [row for row in measured if row.name not in known]
    return changed


def updated(recorded, measured):
    """The measured rows, with what the scorecard knows about them. A result that has varied stays,
    because a few runs show neither that it has gone nor that it has become certain."""
    known = {row.name: row for row in recorded}
    rows = {row.name: row for row in recorded if row.frequency == SOMETIMES}
    for row in measured:
        if old := known.get(row.name):
            frequency = SOMETIMES if old.frequency == SOMETIMES else row.frequency
            row = old._replace(figure=row.figure, frequency=frequency)
        rows[row.name] = row
    return list(rows.values())


def names_of(rows):
    return {row.name for row in rows}
