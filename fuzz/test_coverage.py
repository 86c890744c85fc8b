"""Plants gaps in the coverage and in the list of gaps, and fuzzers that do too little."""
import pathlib
import tempfile
import unittest
from unittest import mock

import fuzz
from coverage import ROOT, Source, complaints, line_counts

NAME = "src/core/world/notes.h"


def source(count):
    """A file whose lines 2 to 3 ran `count` times. Line 3 has a condition that was always true."""
    segments = [[1, 1, 1, True, True, False], [1, 9, count, True, False, True], [2, 1, count, True, True, False], [3, 9, 1, True, False, False],
                [5, 1, 0, False, False, False]]
    return Source(NAME, {"segments": segments, "branches": [[3, 1, 3, 2, count, 0, 0, 0, 4]]})


class Coverage(unittest.TestCase):
    def setUp(self):
        self.text = [line.strip() for line in (ROOT / NAME).read_text().splitlines()]

    def test_counts_lines(self):
        self.assertEqual(source(7).lines, {1: 1, 2: 7, 3: 7, 4: 1, 5: 1})
        self.assertEqual(line_counts([[1, 1, 2, True, True, False], [3, 1, 0, False, False, False]]), {1: 2, 2: 2, 3: 2})

    def test_a_gap_must_be_listed(self):
        missing = (NAME, self.text[1])
        self.assertEqual(len(complaints([source(0)], set())), 1)
        self.assertIn("lacks", complaints([source(0)], set())[0])
        self.assertEqual(complaints([source(0)], {missing}), [])
        self.assertEqual(complaints([source(0)], {(NAME, "*")}), [])

    def test_a_condition_that_is_always_true_is_a_gap_of_the_core(self):
        self.assertEqual(complaints([source(5)], {(NAME, self.text[2])}), [])

    def test_a_listed_line_must_not_be_reached(self):
        self.assertIn("lists", complaints([source(5)], {(NAME, self.text[2]), (NAME, self.text[1])})[0])


class Jobs(unittest.TestCase):
    def fuzzer(self, log, code=0):
        """A fuzzer without a corpus that prints `log` and takes a second."""
        fuzzer = fuzz.Fuzzer(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())), ROOT, "model")
        fuzzer.run, fuzzer.revealing, fuzzer.seeds = mock.Mock(return_value=(code, log, 1.0)), mock.Mock(return_value=[]), lambda folder: folder
        return fuzzer

    def test_a_fuzzer_that_adds_no_coverage_is_an_error(self):
        self.fuzzer("#2 INITED cov: 40\n#9 NEW cov: 41").check_feedback()
        for log in "#2 INITED cov: 40\n#9 DONE cov: 40", "#2 INITED cov: 40", "":
            self.assertRaisesRegex(fuzz.Failure, "adds no coverage", self.fuzzer(log).check_feedback)

    def test_a_slow_fuzzer_is_an_error(self):
        log = "cov: 40\nstat::number_of_executed_units: "
        self.assertIn(" 5,000 ", self.fuzzer(log + "5000").fuzz(1, "errors"))
        self.assertRaisesRegex(fuzz.Failure, "new runs", self.fuzzer(log + "72").fuzz, 1, "errors")

    def test_a_fault_that_the_corpus_reveals_does_not_count_as_found(self):
        self.assertEqual(self.fuzzer("#9 INITED\nfound: it", 1).find_planted(1, 100), 9)
        self.assertRaisesRegex(fuzz.Failure, "before the fuzzer has changed", self.fuzzer("found: it", 1).find_planted, 1, 100)


if __name__ == "__main__":
    unittest.main()
