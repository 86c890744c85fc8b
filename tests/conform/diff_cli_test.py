"""Tests `sidestep diff`, which compares ports with the rule on random cases, and the check of the
cases that it saved.

    diff_cli_test.py SIDESTEP
"""
import json
import os
import sys
import unittest

from running import BROKEN, HERE, JAVA, PORT, ROOT, Scratch, adapter, declaring, run, vector_file


def changed_port(change):
    """The sample port after a line of Python."""
    return adapter(
        "-c",
        (
            f"import sys; sys.path.insert(0, {os.path.dirname(PORT)!r}); import adapter,"
            f" port\n{change}\nadapter.main()"
        ),
    )


class Diff(Scratch):
    def test_diff_finds_no_difference_in_a_good_port(self):
        for rule, port in ("5.2.0", JAVA), ("strict", PORT):
            code, out, _ = run(
                "diff", "--rule", rule, "--cases", "60", "--seed", "5", *adapter(port)
            )
            self.assertEqual(code, 0, out)
            self.assertIn(
                "60 cases, 1800 events compared; seed 5, resume with --from 60\nno difference\n",
                out,
            )

    def test_diff_finds_every_broken_port_and_shrinks_it(self):
        with open(os.path.join(BROKEN, "expected.json"), encoding="utf-8") as stream:
            ports = json.load(stream)
        for port in ports:
            with self.subTest(port["file"]):
                code, out, err = run(
                    "diff",
                    "--rule",
                    "strict",
                    "--cases",
                    "3000",
                    "--out",
                    self.folder,
                    *adapter(os.path.join(BROKEN, port["file"])),
                )
                self.assertEqual(code, 1, out + err)
                self.assertIn("expected", out)
                file = out.split("written to ")[1].split(" (see")[0]
                with open(file, encoding="utf-8") as stream:
                    (case,) = json.load(stream)["cases"]
                self.assertLessEqual(len(case["events"]), 10)
                self.assertEqual(run("replay", file)[0], 0)
                self.assertEqual(
                    run(
                        "check",
                        "--rule",
                        "strict",
                        "--vectors",
                        file,
                        *adapter(os.path.join(BROKEN, port["file"])),
                    )[0],
                    1,
                )
                self.assertEqual(
                    run("check", "--rule", "strict", "--vectors", file, *adapter(PORT))[0], 0
                )

    def test_saved_failures_can_be_checked_on_any_port(self):
        saved = os.path.join(self.folder, "failures")
        port = adapter(os.path.join(BROKEN, "sticky_retry.py"))
        code, out, _ = run(
            "diff", "--rule", "strict", "--cases", "3000", "--failures", "2", "--out", saved, *port
        )
        self.assertEqual(code, 1)
        self.assertEqual(out.count("written to"), 2)
        self.assertEqual(len(os.listdir(saved)), 2)
        self.assertEqual(run("check", "--cases", saved, "--rule", "strict", *port)[0], 1)
        for rule, correct in ("5.2.0", JAVA), ("strict", PORT):
            code, out, _ = run("check", "--cases", saved, "--rule", rule, *adapter(correct))
            self.assertEqual(code, 0, out)
        code, _, err = run(
            "check",
            "--rule",
            "strict",
            "--cases",
            os.path.join(self.folder, "gone"),
            *adapter(PORT),
        )
        self.assertEqual(code, 2)
        self.assertIn("gone", err)

    def test_diff_says_why_a_port_crashed(self):
        crashes = changed_port("port.Port.remove = lambda *_: sys.exit('out of luck')")
        code, out, err = run("diff", "--rule", "strict", "--out", self.folder, *crashes)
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
        code, out, err = run("diff", "--rule", "strict", "--out", self.folder, *crashes)
        self.assertEqual(code, 1, out + err)
        self.assertEqual(run("check", "--cases", self.folder, "--rule", "strict", *crashes)[0], 1)
        self.assertEqual(
            run("check", "--cases", self.folder, "--rule", "strict", *adapter(PORT))[0], 0
        )

    def test_diff_against_another_rule_differs(self):
        code, out, _ = run(
            "diff", "--rule", "5.2.0", "--against", "5.1.4", "--out", self.folder, *adapter(JAVA)
        )
        self.assertEqual(code, 1, out)

    def test_diff_leaves_out_events(self):
        arguments = [
            "diff",
            "--rule",
            "5.2.0",
            "--against",
            "5.1.4",
            "--cases",
            "40",
            "--out",
            self.folder,
        ]
        without = [
            word
            for event in ("observe", "begin", "timer", "detect")
            for word in ("--without", event)
        ]
        self.assertEqual(run(*arguments, *without, *adapter(JAVA))[0], 0)
        self.assertEqual(run(*arguments, *adapter(JAVA))[0], 1)

    def test_diff_sends_only_what_hello_declares(self):
        common = ["diff", "--rule", "strict", "--cases", "60", "--out", self.folder]
        for changes, words in [
            ({"clock": "none"}, "clock (the clock can't be set)"),
            ({"cursor": "none"}, "cursor (the cursor can't be set)"),
            ({"events": ["route", "select"]}, "state (not executed)"),
            ({"events": ["cursor", "select"]}, "route (not executed)"),
            ({"events": ["route", "begin"], "exposes": []}, "observe (not executed)"),
            ({"clock": "none", "cursor": "none", "exposes": ["cursor"]}, "clock ("),
        ]:
            with self.subTest(changes):
                code, out, err = run(*common, *declaring(**changes))
                self.assertEqual(code, 0, out + err)  # on a slow machine err has the progress
                self.assertIn("events left out: ", out)
                self.assertIn(words, out)

    def test_diff_accepts_any_start_of_a_random_cursor(self):
        common = ["diff", "--rule", "5.2.0", "--cases", "60", "--out", self.folder]
        for start in 0, 7:
            self.assertEqual(run(*common, *declaring(start, cursor="random"))[0], 0)
        code, out, _ = run(*common, "--against", "5.1.4", *declaring(3, cursor="random"))
        self.assertEqual(code, 1, out)

    def test_a_cursor_may_start_anywhere_but_goes_on_in_order(self):
        port = os.path.join(HERE, "adapters", "random_starts.py")
        with open(
            os.path.join(ROOT, "spec", "vectors", "selection.json"), encoding="utf-8"
        ) as stream:
            short = vector_file(
                self.folder,
                [case for case in json.load(stream)["cases"] if len(case["events"]) <= 12],
            )
        for rule in "strict", "5.2.0":
            common = ["--rule", rule, *adapter(port)]
            code, out, err = run("check", "--allow-skips", *common)
            self.assertEqual(code, 0, out + err)
            code, out, err = run("diff", "--cases", "200", "--out", self.folder, *common)
            self.assertEqual(code, 0, out + err)
            for fault in "skips", "repeats":
                self.assertEqual(
                    run("check", "--allow-skips", "--vectors", short, *common, fault)[0],
                    1,
                    (rule, fault),
                )

    def test_diff_fails_if_nothing_was_compared(self):
        common = ["diff", "--rule", "strict", "--cases", "20", "--out", self.folder]
        for changes in (
            {"events": []},
            {"events": ["clock", "remove", "state"], "exposes": []},
            {"events": ["clock"], "clock": "none"},
        ):
            with self.subTest(changes):
                code, out, err = run(*common, *declaring(**changes))
                self.assertEqual(code, 2, out)
                self.assertIn("nothing was compared", err)
        code, out, err = run(*common, "--cases", "0", *adapter(PORT))
        self.assertEqual(code, 2, out)
        self.assertIn("--cases", err)

    def test_diff_repeats_a_case_by_its_number(self):
        arguments = [
            "diff",
            "--rule",
            "5.2.0",
            "--against",
            "4.9.8",
            "--seed",
            "9",
            "--out",
            self.folder,
            *adapter(JAVA),
        ]
        first = run(*arguments)[1]
        number = first.split("A difference in case ")[1].split(",")[0]
        again = run(*arguments[:3], *arguments[3:7], "--from", number, *arguments[7:])[1]
        self.assertEqual(first.split("A difference")[1], again.split("A difference")[1])


if __name__ == "__main__":
    unittest.main()
