"""The text of a header of the rule: finds the text of nodes that clang names, and inserts code
around it."""
import collections


class Header:
    """`first` is the number of the first mutant."""

    def __init__(self, path, first):
        self.text, self.name = path.read_text(encoding="utf-8"), path.name
        self.next, self.changes, self.mutants, self.place = first, [], [], ""
        self.known = collections.Counter()

    def span(self, node):
        """The offsets of the node's text; None if another file or a macro has it."""
        begin, end = node.get("range", {}).get("begin", {}), node.get("range", {}).get("end", {})
        if "offset" not in begin or "offset" not in end or "includedFrom" in begin:
            return None
        return begin["offset"], end["offset"] + end["tokLen"]

    def line(self, at):
        return self.text.count("\n", 0, at) + 1

    def shown(self, span):
        return " ".join(self.text[slice(*span)].split())

    def mutant(self, at, change):
        """Lists a mutant and returns its number. `place` is the function, struct or variable that
        has it."""
        self.known[self.place, change] += 1
        count = self.known[self.place, change]
        self.mutants.append(
            (
                self.next,
                self.name,
                self.line(at),
                self.place,
                change if count == 1 else f"{change} (occurrence {count})",
            )
        )
        self.next += 1
        return self.next - 1

    def wrap(self, span, before, after):
        """Puts `before` and `after` around a text. A longer text is wrapped outside of a shorter
        one, and an earlier call outside of a later one."""
        length, order = span[1] - span[0], len(self.changes)
        self.changes.append((span[0], 1, -length, order, 0, before))
        self.changes.append((span[1], 0, length, -order, 0, after))

    def replace(self, begin, end, text):
        self.changes.append((begin, 2, 0, 0, end - begin, text))

    def changed(self):
        text, at = [], 0
        for begin, *_, length, new in sorted(self.changes):
            text += [self.text[at:begin], new]
            at = begin + length
        return '#include "proptests/wrong_rules/switches.h"\n' + "".join(text) + self.text[at:]
