"""Tests `sidestep conform` on random cases, and on the cases that it saved.

    conform_random_test.py SIDESTEP
"""
import json
import os
import unittest

from running import BROKEN, JAVA, PORT, SMALL, Scratch, adapter, content, declaring, run


def at_random(rule, cases, *arguments):
    return run("conform", "--no-vectors", "--rule", rule, "--random", str(cases), *arguments)


def run_saved(folder, port, rule="strict"):
    """The exit code for the cases in a folder."""
    return run("conform", "--rule", rule, "--cases", folder, *port)[0]


def changed_port(change):
    """The sample port after a line of Python."""
    return adapter(
        "-c",
        (
            f"import sys; sys.path.insert(0, {os.path.dirname(PORT)!r}); import adapter,"
            f" port\n{change}\nadapter.main()"
        ),
    )


class RandomCases(Scratch):
    def test_finds_no_difference_in_a_good_port(self):
        for rule, port in ("5.2.0", JAVA), ("strict", PORT):
            code, out, _ = at_random(rule, 60, "--seed", "5", *adapter(port))
            self.assertEqual(code, 0, out)
            self.assertIn(
                "60 random cases, 1800 events, 0 differences; to go on: --seed 5 --from 60\n", out
            )

    def test_one_run_has_vectors_and_random_cases_and_one_verdict(self):
        out = run("conform", "--rule", "5.2.0", *adapter(JAVA))[1]
        self.assertRegex(out, r"(?s)\ntotal +[1-9].*\n1000 random cases.*\nConforms.\n$")
        junit = os.path.join(self.folder, "report.xml")
        few = "conform", "--rule", "strict", "--vectors", SMALL, "--junit", junit
        port = adapter(os.path.join(BROKEN, "sticky_retry.py"))
        self.assertEqual(run(*few, *port)[0], 0, "these vectors miss the bug")
        self.assertEqual(run(*few, "--random", "3000", *port)[0], 1)
        self.assertIn('name="random" tests="1" failures="1"', content(junit))

    def test_finds_every_broken_port_and_shrinks_it(self):
        for bug in json.loads(content(os.path.join(BROKEN, "expected.json"))):
            with self.subTest(bug["file"]):
                port = adapter(os.path.join(BROKEN, bug["file"]))
                code, out, err = at_random("strict", 3000, "--out", self.folder, *port)
                self.assertEqual(code, 1, out + err)
                self.assertIn("expected", out)
                file = out.split("written to ")[1].split(" (see")[0]
                [case] = json.loads(content(file))["cases"]
                self.assertLessEqual(len(case["events"]), 10)
                self.assertEqual(run("explain", file)[0], 0)
                self.assertEqual(run_saved(file, port), 1)
                self.assertEqual(run_saved(file, adapter(PORT)), 0)

    def test_saved_failures_can_be_checked_on_any_port(self):
        saved = os.path.join(self.folder, "failures")
        port = adapter(os.path.join(BROKEN, "sticky_retry.py"))
        code, out, _ = at_random("strict", 3000, "--failures", "2", "--out", saved, *port)
        self.assertEqual(code, 1)
        self.assertEqual(out.count("written to"), 2)
        self.assertEqual(len(os.listdir(saved)), 2)
        self.assertEqual(run_saved(saved, port), 1)
        for rule, correct in ("5.2.0", JAVA), ("strict", PORT):
            self.assertEqual(run_saved(saved, adapter(correct), rule), 0)
        code, _, err = run("conform", "--cases", os.path.join(self.folder, "gone"), *port)
        self.assertEqual(code, 2)
        self.assertIn("gone", err)

    def test_says_why_a_port_crashed(self):
        crashes = changed_port("port.Port.remove = lambda *_: sys.exit('out of luck')")
        code, out, err = at_random("strict", 1000, "--out", self.folder, *crashes)
        self.assertEqual(code, 1, out + err)
        self.assertRegex(
            out,
            (
                r"shrunk from 30 events to 1:\n(tolerance .*\n)?  1\. .*\nthe adapter exited with"
                r" 1\nlast lines of stderr:\nout of luck\n"
            ),
        )

    def test_a_port_that_crashes_in_every_case_leaves_a_case_that_can_be_checked_again(self):
        crashes = changed_port("adapter.batch = lambda *_: sys.exit('out of luck')")
        code, out, err = at_random("strict", 1000, "--out", self.folder, *crashes)
        self.assertEqual(code, 1, out + err)
        self.assertEqual(run_saved(self.folder, crashes), 1)
        self.assertEqual(run_saved(self.folder, adapter(PORT)), 0)

    def test_differs_from_another_rule_unless_the_events_are_left_out(self):
        against = "5.2.0", 40, "--against", "5.1.4"
        without = [f"--without={event}" for event in ("observe", "begin", "timer", "detect")]
        self.assertEqual(at_random(*against, *adapter(JAVA))[0], 1)
        self.assertEqual(at_random(*against, *without, *adapter(JAVA))[0], 0)

    def test_sends_only_what_hello_declares(self):
        for changes, words in [
            ({"events": ["route", "select"]}, "state (not executed)"),
            ({"events": ["cursor", "select"]}, "route (not executed)"),
            ({"events": ["route", "begin"], "exposes": []}, "observe (not executed)"),
        ]:
            with self.subTest(changes):
                code, out, err = at_random("strict", 60, *declaring(**changes))
                self.assertEqual(code, 0, out + err)  # on a slow machine err has the progress
                self.assertIn("events left out: ", out)
                self.assertIn(words, out)

    def test_fails_if_nothing_was_compared(self):
        for changes in ({"events": []}, {"events": ["clock", "remove", "state"], "exposes": []}):
            with self.subTest(changes):
                code, out, err = at_random("strict", 60, *declaring(**changes))
                self.assertEqual(code, 2, out)
                self.assertIn("Nothing was compared", out)
        self.assertEqual(at_random("strict", 0, *adapter(PORT))[0], 2)

    def test_repeats_a_case_by_its_number(self):
        port = adapter(JAVA, "4.9.8")
        first = at_random("5.2.0", 1000, "--seed", "9", *port)[1]
        number = first.split("A difference in case ")[1].split(",")[0]
        again = at_random("5.2.0", 1, "--seed", "9", "--from", number, *port)[1]
        self.assertEqual(first.split("A difference")[1], again.split("A difference")[1])


if __name__ == "__main__":
    unittest.main()
