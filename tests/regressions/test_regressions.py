"""Only a failure of the right test counts as a caught bug. Each listed bug must still fit the code."""
import pathlib
import subprocess
import tempfile
import unittest

import regressions
from regressions import mutate

PROJECT = """
cmake_minimum_required(VERSION 3.25)
project(small NONE)
enable_testing()
add_custom_target(sidestep COMMAND grep -q compiles ${PROJECT_SOURCE_DIR}/code)
add_custom_target(sidestep_c)
add_test(NAME works COMMAND sh -c "cat code && grep -q right code" WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
add_test(NAME works.never COMMAND false)
"""


class Verdicts(unittest.TestCase):
    def setUp(self):
        tree = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (tree / "CMakeLists.txt").write_text(PROJECT)
        (tree / "code").write_text("compiles and is right")
        subprocess.run(["cmake", "-G", "Ninja", "-B", regressions.BUILD], cwd=tree, capture_output=True, check=True)
        self.copy = regressions.Copy(tree, tree, "1")

    def missed(self, **changes):
        return regressions.missed([{"name": "bug", "file": "code", "find": "right", "replace": "wrong", "test": "works", **changes}], self.copy)

    def test_a_failing_test_catches_the_bug(self):
        self.assertEqual(self.missed(), [])
        self.assertEqual(self.missed(shows="is wrong"), [])

    def test_a_passing_test_or_another_failure_misses_the_bug(self):
        self.assertEqual(self.missed(find="and"), ["bug"])
        self.assertEqual(self.missed(shows="another failure"), ["bug"])

    def test_a_run_that_shows_nothing_is_an_error(self):
        for changes, error in (({"find": "compiles"}, "does not build"), ({"test": "works.never"}, "fails without a bug"),
                               ({"test": "work"}, "there is no test work;")):
            with self.assertRaisesRegex(mutate.Unusable, error):
                self.missed(**changes)


class Bugs(unittest.TestCase):
    def test_each_bug_can_be_planted(self):
        bugs = regressions.read_bugs()
        self.assertTrue(bugs)
        for bug in bugs:
            text = (regressions.ROOT / bug["file"]).read_text(encoding="utf-8")
            self.assertNotEqual(mutate.mutated(bug, text), text)

    def test_an_unknown_name_is_an_error(self):
        with self.assertRaisesRegex(mutate.Unusable, "no bug has 'typo'"):
            regressions.read_bugs(["typo"])
