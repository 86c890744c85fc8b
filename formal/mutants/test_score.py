"""The mutation score must report a mutant that no vector notices, a line of equivalent.tsv that is wrong, and a process that the machine killed."""
import contextlib
import io
import unittest

import score

MUTANTS = [["1", "send.h", "7", "next", "< becomes <="], ["2", "send.h", "9", "next", "+ becomes -"]]
LISTED = {("send.h", "next", "+ becomes -"): "why"}


def results(first, second):
    return {"1": (first, []), "2": (second, [])}


class Score(unittest.TestCase):
    def test_noticed_and_equivalent_mutants_are_right(self):
        counts, wrong = score.judge(MUTANTS, results("a case", ""), LISTED)
        self.assertEqual((dict(counts), wrong), ({("send.h", "noticed"): 1, ("send.h", "equivalent"): 1}, []))

    def test_a_missed_mutant_is_reported(self):
        counts, wrong = score.judge(MUTANTS, results("a case", ""), {})
        self.assertEqual(counts["send.h", "missed"], 1)
        self.assertIn("send.h:9: next: + becomes -: no vector notices it", wrong[0])

    def test_a_listed_mutant_that_is_noticed_is_reported(self):
        _, wrong = score.judge(MUTANTS, results("a case", "another"), LISTED)
        self.assertIn("but the case 'another' notices it", wrong[0])

    def test_a_listed_mutant_that_does_not_exist_is_reported(self):
        _, wrong = score.judge(MUTANTS[:1], results("a case", ""), LISTED)
        self.assertIn("has no such operator", wrong[0])

    def test_other_numbers_in_the_page_are_reported(self):
        counts, _ = score.judge(MUTANTS, results("a case", ""), LISTED)
        page = "one at a time: 2 changes. The test vectors alone notice 1, and unit tests 0 more. The other 1 change nothing"
        self.assertEqual(score.compare(page, counts), [])
        self.assertIn("notice 1, and unit tests 0 more. The other 1", score.compare(page.replace("notice 1", "notice 2"), counts)[0])


class Killed(unittest.TestCase):
    """Each run is a case, its requirements, and the signal that killed the process."""

    def test_a_crash_in_each_run_is_noticed(self):
        self.assertEqual(score.settle("1", [["a case", "SL-1 SL-2", "11"]] * 3), ("a case", ["SL-1", "SL-2"]))

    def test_a_run_that_ends_by_itself_decides(self):
        said = io.StringIO()
        with contextlib.redirect_stderr(said):
            self.assertEqual(score.settle("1", [["a case", "SL-1", "9"], ["", "", ""]]), ("", []))
        self.assertIn("mutant 1 ran again: killed by signal 9 in the case 'a case'; ended by itself", said.getvalue())

    def test_the_machine_notices_no_mutant(self):
        for runs in ([["a case", "", "9"]] * 3, [["a case", "", "11"], ["a case", "", "11"], ["another", "", "6"]]):
            with self.subTest(runs), self.assertRaisesRegex(SystemExit, "mutant 1: killed by signal"):
                score.settle("1", runs)


if __name__ == "__main__":
    unittest.main()
