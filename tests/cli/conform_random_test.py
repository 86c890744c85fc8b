"""Tests `sidestep conform` on the fuzz corpus, on random cases, and on the cases that it saved.

    conform_random_test.py SIDESTEP

The Python port is slow. So most of its long runs need SIDESTEP_LONG_TESTS: ./dev test --long.
"""
import json
import os
import re
import resource
import shlex
import unittest
import unittest.mock

from running import BROKEN, JAVA, PORT, ROOT, SMALL, Scratch, adapter, content, declaring, run

IS_LONG = "SIDESTEP_LONG_TESTS" in os.environ
long_test = unittest.skipUnless(IS_LONG, "./dev test --long runs it")


def at_random(rule, cases, *arguments):
    """With a fixed seed, unless the arguments have one."""
    seed = [] if "--seed" in arguments else ["--seed", "1"]
    options = "--exact", "--part", "random", "--rule", rule, "--random", str(cases), *seed
    return run("conform", *options, *arguments)


def run_saved(folder, port, rule="strict"):
    """The exit code for the cases in a folder."""
    return run("conform", "--exact", "--rule", rule, "--part", "saved", "--out", folder, *port)[0]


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
            line = r"\n60 random cases, (\d+) events, 0 differences; to go on: --seed 5 --from 60\n"
            self.assertGreater(int(re.search(line, out)[1]), 60 * 30, "stories are longer")

    def test_each_run_has_a_new_seed(self):
        options = "conform", "--rule=strict", "--part=random", "--random=1", *adapter(JAVA)
        with unittest.mock.patch.dict(os.environ):
            os.environ.pop("SIDESTEP_SEED", None)
            seeds = {re.search(r"--seed (\d+)", run(*options)[1])[1] for _ in range(3)}
        self.assertEqual(len(seeds), 3)

    @unittest.mock.patch.dict(os.environ, SIDESTEP_SEED="77")
    def test_the_environment_fixes_the_seed_unless_an_option_does(self):
        options = "conform", "--rule=strict", "--part=random", "--random=1"
        self.assertIn("--seed 77 ", run(*options, *adapter(JAVA))[1])
        self.assertIn("--seed 5 ", run(*options, "--seed=5", *adapter(JAVA))[1])
        self.assertEqual(run("conform", "--rule=strict", "--vectors", SMALL, *adapter(JAVA))[0], 0)

    def test_a_time_replaces_the_number_of_cases(self):
        out = run(
            "conform", "--rule=strict", "--part=random", "--time=1", "--events=2", *adapter(JAVA)
        )[1]
        self.assertRegex(out, r"\n(?!1000 )\d+ random cases")

    def test_counts_each_input_of_the_corpus(self):
        folders = [os.path.join(ROOT, "fuzz", "corpus", name) for name in ("model", "properties")]
        inputs = sum(len(os.listdir(folder)) for folder in folders)
        sticky = adapter(os.path.join(BROKEN, "sticky_retry.py"))
        for rule, port, expected in [
            ("5.2.0", adapter(JAVA), 0),
            ("strict", declaring(lacks=["validation", "handed_off"]), 0),
            *([("strict", sticky, 1)] if IS_LONG else []),
        ]:
            code, out, _ = run("conform", "--exact", "--rule", rule, "--part", "corpus", *port)
            self.assertEqual(code, expected, out)
            counts = re.findall(r"^(?:skipped, .*: )?(\d+) (?:fuzzed )?cases?\b", out, re.MULTILINE)
            self.assertEqual(sum(map(int, counts)), inputs, out)

    @long_test
    def test_names_a_broken_property_first_and_none_for_a_harmless_difference(self):
        port = adapter(os.path.join(BROKEN, "excluded_for_ever.py"))
        out = at_random("strict", 1000, *port)[1]
        self.assertRegex(out.split("\n\n")[1], r"^The port lacks .*\nIn case .* breaks property ")
        harmless = changed_port("import send; send.FIRST_BACK_OFF = 90")
        code, out, _ = at_random("strict", 300, *harmless)
        self.assertEqual(code, 1)
        self.assertIn("but it broke no property", out)

    @long_test
    def test_one_run_has_all_parts_and_one_verdict(self):
        out = run("conform", "--exact", "--rule", "5.2.0", *adapter(JAVA))[1]
        self.assertRegex(
            out, r"(?s)\ntotal +[1-9].*\n\d+ fuzzed cases.*\n1000 random cases.*\nConforms.\n$"
        )
        junit = os.path.join(self.folder, "report.xml")
        few = "conform", "--rule", "strict", "--vectors", SMALL, "--junit", junit
        port = adapter(os.path.join(BROKEN, "sticky_retry.py"))
        self.assertEqual(run(*few, *port)[0], 0, "these vectors miss the bug")
        self.assertEqual(run(*few, "--part=vectors", "--part=random", "--seed=1", *port)[0], 1)
        self.assertRegex(content(junit), r'name="random" tests="(\d)" failures="\1"')

    def test_finds_every_broken_port_and_shrinks_it(self):
        bugs = json.loads(content(os.path.join(BROKEN, "expected.json")))
        for bug in bugs if IS_LONG else bugs[:1]:
            if bug.get("needs_a_long_case"):
                continue  # the vectors catch it: test_broken_ports.py
            with self.subTest(bug["file"]):
                port = adapter(os.path.join(BROKEN, bug["file"]))
                saved = os.path.join(self.folder, bug["file"])
                code, out, err = at_random(
                    "strict", 3000 if IS_LONG else 100, "--out", saved, *port
                )
                self.assertEqual(code, 1, out + err)
                self.assertIn("expected", out)
                file = out.split("written to ")[-1].split(" (see")[0]
                [case] = json.loads(content(file))["cases"]
                is_story = (
                    "shrunk from 30 events" not in out
                )  # each of its sends has several events
                self.assertLessEqual(len(case["events"]), 15 if is_story else 10)
                self.assertEqual(run("explain", file)[0], 0)
                self.assertEqual(run_saved(saved, port), 1)
                self.assertEqual(run_saved(saved, adapter(PORT)), 0)

    @long_test
    def test_saved_failures_can_be_checked_on_any_port(self):
        saved = os.path.join(self.folder, "failures")
        port = adapter(os.path.join(BROKEN, "sticky_retry.py"))
        code, out, _ = at_random("strict", 3000, "--failures", "2", "--out", saved, *port)
        self.assertEqual(code, 1)
        self.assertEqual(out.count("written to"), len(os.listdir(saved)))
        self.assertEqual(len([name for name in os.listdir(saved) if "property" not in name]), 2)
        self.assertEqual(run_saved(saved, port), 1)
        for rule, correct in ("5.2.0", JAVA), ("strict", PORT):
            self.assertEqual(run_saved(saved, adapter(correct), rule), 0)
        self.assertEqual(run_saved(os.path.join(self.folder, "gone"), port), 2, "nothing to run")

    def test_a_saved_case_stays_and_may_be_known_in_each_part(self):
        saved = os.path.join(self.folder, "failures")
        for port in adapter(JAVA, "4.2.0"), changed_port("adapter.batch = lambda *_: 1 / 0"):
            self.assertEqual(at_random("strict", 1, "--out", saved, *port)[0], 1)
        ids = [name.removesuffix(".json") for name in os.listdir(saved)]
        self.assertGreater(len(ids), 1)
        known = os.path.join(self.folder, "known")
        with open(known, "w", encoding="utf-8") as stream:
            stream.write("\n".join(ids))
        options = "--out", saved, "--known-failures", known
        self.assertEqual(at_random("strict", 1, *options, *adapter(PORT))[0], 0)

    def test_a_full_disk_leaves_no_part_of_a_case(self):
        crashes = changed_port("adapter.batch = lambda *_: 1 / 0")
        options = "conform", "--rule=strict", "--part=random", "--random=1", "--seed=1"
        limits = [(resource.RLIMIT_FSIZE, 10)]
        code, _, err = run(*options, "--out", self.folder, *crashes, limits=limits)
        self.assertEqual(code, 2, err)
        self.assertIn(".json: can't be written", err)
        self.assertEqual(os.listdir(self.folder), [])

    def test_an_empty_file_stops_no_run_and_gives_way_to_its_case(self):
        crashes = changed_port("adapter.batch = lambda *_: 1 / 0")
        at_random("strict", 1, "--out", self.folder, *crashes)
        (name,) = os.listdir(self.folder)
        os.truncate(os.path.join(self.folder, name), 0)
        code, _, err = at_random("strict", 1, "--part=saved", "--out", self.folder, *crashes)
        self.assertEqual(code, 1, err)
        self.assertIn(name + ": skipped, because it is empty", err)
        self.assertEqual(os.listdir(self.folder), [name])
        self.assertEqual(run_saved(self.folder, crashes), 1)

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
                self.assertEqual(code, 0, out + err)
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
        number = first.split("A difference in case ")[1].split()[0]
        again = at_random("5.2.0", 1, "--seed", "9", "--from", number, *port)[1]
        self.assertEqual(first.split("A difference")[1], again.split("A difference")[1])


class Recipe(Scratch):
    """The command for continuous integration, as docs/port-strict.md prints it."""

    def run_recipe(self, port):
        page = content(os.path.join(ROOT, "docs", "port-strict.md"))
        [recipe] = re.findall(r"^sidestep conform .* \./adapter$", page, re.MULTILINE)
        script = os.path.join(self.folder, "adapter")
        with open(script, "w", encoding="utf-8") as stream:
            stream.write(f"#!/bin/sh\nexec {shlex.join(port[1:])}\n")
        os.chmod(script, 0o755)
        return run(*shlex.split(recipe)[1:], cwd=self.folder)[:2]

    @long_test
    def test_fails_for_a_clock_of_32_bits_and_replays_the_failure_after_the_repair(self):
        code, out = self.run_recipe(adapter(os.path.join(BROKEN, "clock_of_32_bits.py")))
        self.assertEqual(code, 1, out)
        saved = len(os.listdir(os.path.join(self.folder, "sidestep-failures")))
        code, out = self.run_recipe(adapter(PORT))
        self.assertEqual(code, 0, out)
        self.assertRegex(out, rf"\nsaved +{saved} +0 +0\n")

    def test_passes_for_a_correct_port_in_an_empty_folder(self):
        code, out = self.run_recipe(adapter(JAVA, "strict"))
        self.assertEqual(code, 0, out)
        self.assertEqual(sorted(os.listdir(self.folder)), ["adapter", "conform.xml"])


if __name__ == "__main__":
    unittest.main()
