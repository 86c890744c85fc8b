"""Tests `sidestep conform` on vectors: exit codes, reports, and adapters with planted faults.

    conform_test.py SIDESTEP
"""
import os
import re
import signal
import subprocess
import unittest
import xml.etree.ElementTree as xml

from running import (
    ADAPTERS,
    JAVA,
    PORT,
    SIDESTEP,
    SMALL,
    Scratch,
    adapter,
    clock_case,
    content,
    ended,
    eventually,
    misbehaving,
    run,
    vector_file,
)


class Vectors(Scratch):
    def test_correct_ports_conform(self):
        for rule, port in ("5.2.0", JAVA), ("strict", PORT):
            code, out, err = run(
                "conform", "--exact", "--rule", rule, "--vectors", SMALL, *adapter(port)
            )
            complaints = re.sub(r"vectors: \d+ of \d+\n", "", err)  # a slow run shows its progress
            self.assertEqual((code, complaints), (0, ""), out)
            self.assertIn("\nConforms.\n", out)

    def test_prints_a_table_and_the_shortest_failure(self):
        file = vector_file(self.folder, [clock_case(1), clock_case(666)])
        code, out, _ = run("conform", "--vectors", file, *misbehaving("wrong_outcome"))
        self.assertEqual(code, 1)
        self.assertEqual(
            out,
            """misbehave wrong_outcome, rule 5.2.0
Not exposed by the adapter, so not checked: queues, cursor, items, pick

vectors      passed  failed  skipped
fault_table       1       1        0
total             1       1        0

== 1 failure
clock-666  (fault_table, rule 5.2.0)
  1. the clock shows 666 ms
at event 1:
  expected  done
            {}
  got       none
            {"none":true}

Does not conform.
""",
        )

    def test_exit_codes(self):
        good = vector_file(self.folder, [clock_case(1), clock_case(666)])
        for way, expected in [
            ("good", 0),
            ("crash", 1),
            ("garbage", 1),
            ("wrong_count", 1),
            ("says_error", 1),
            ("no_exit", 1),
            ("bad_exit", 1),
            ("banner", 2),
            ("exit_before_hello", 2),
            ("refuses", 2),
            ("unknown_rule", 2),
        ]:
            with self.subTest(way):
                code, out, err = run(
                    "conform", "--vectors", good, "--timeout", "20000", *misbehaving(way)
                )
                self.assertEqual(code, expected, out + err)
        code, out, _ = run("conform", "--vectors", good, "--timeout", "3000", *misbehaving("hang"))
        self.assertEqual(code, 1, out)

    def test_a_case_that_hangs_costs_only_its_own_time(self):
        hanging = [dict(clock_case(666), id="hangs-%d" % i) for i in range(8)]
        file = vector_file(self.folder, [clock_case(1), *hanging, clock_case(2)])
        code, out, _ = run("conform", "--vectors", file, "--timeout", "500", *misbehaving("hang"))
        self.assertEqual(code, 1)
        self.assertRegex(out, r"total +2 +8 +0\n")
        self.assertIn(
            "the adapter hung 8 times: gave no answer in 500 ms, first in hangs-0; stderr: hangs",
            out,
        )

    def test_the_memory_of_an_adapter_is_limited(self):
        file = vector_file(self.folder, [clock_case(666), clock_case(1)])
        code, out, _ = run(
            "conform", "--vectors", file, "--memory-limit", "200", *misbehaving("grows")
        )
        self.assertEqual(code, 1)
        self.assertIn(
            "the adapter crashed 1 time: used more than 200 MiB of memory, first in clock-666", out
        )

    def test_skips_count_against_a_port(self):
        skipped = dict(
            clock_case(1),
            events=[{"do": "pick"}],
            expect=[{"for": ["5.2.0"], "outcomes": [{"none": True}]}],
        )
        file = vector_file(self.folder, [skipped, clock_case(2)])
        code, out, _ = run("conform", "--vectors", file, *misbehaving("good"))
        self.assertEqual(code, 1)
        self.assertIn("skipped, does not execute pick: 1 case", out)
        self.assertEqual(
            run("conform", "--allow-skips", "--vectors", file, *misbehaving("good"))[0], 0
        )

    def test_a_run_with_only_skipped_cases_fails(self):
        file = vector_file(
            self.folder,
            [
                dict(
                    clock_case(1),
                    events=[{"do": "pick"}],
                    expect=[{"for": ["5.2.0"], "outcomes": [{"none": True}]}],
                )
            ],
        )
        code, out, _ = run("conform", "--allow-skips", "--vectors", file, *misbehaving("good"))
        self.assertEqual(code, 2, out)
        self.assertIn("Nothing was compared", out)

    def test_unwritable_files_are_reported_before_the_run(self):
        nowhere = os.path.join(self.folder, "no", "such", "file")
        for option in (
            ["--junit", nowhere],
            ["--junit", self.folder],
            ["--known-failures", self.folder],
        ):
            with self.subTest(option):
                code, out, err = run(
                    "conform", *option, "--vectors", SMALL, "--", "no-such-command"
                )
                self.assertEqual((code, out), (2, ""))
                self.assertIn(option[-1], err)
        code, _, err = run(
            "conform", "--rule", "5.2.0", "--out", os.path.join(SMALL, "x"), "--", "no-such-command"
        )
        self.assertEqual(code, 2)
        self.assertIn("is not a folder", err)

    def test_a_report_that_fails_late_does_not_lose_the_result(self):
        file = vector_file(self.folder, [clock_case(1)])
        code, out, err = run(
            "conform", "--junit", "/dev/full", "--vectors", file, *misbehaving("good")
        )
        self.assertEqual(code, 2)
        self.assertIn("Conforms.", out)
        self.assertIn("/dev/full", err)

    def test_control_characters_are_escaped_in_all_reports(self):
        file = vector_file(self.folder, [dict(clock_case(666), why="a\x1b[2J\0b\uffff")])
        junit = os.path.join(self.folder, "r.xml")
        code, out, _ = run(
            "conform", "--junit", junit, "--vectors", file, *misbehaving("odd_words")
        )
        self.assertEqual(code, 1)
        xml.parse(junit)
        with open(junit, encoding="utf-8") as stream:
            for text in out, stream.read():
                self.assertNotRegex(text, "[\x00-\x08\x0b-\x1f\uffff]")
                for words in "\\x1b[31mred\\x00 \ufffd \\uffff", "a\\x1b[2J\\x00b\\uffff":
                    self.assertIn(words, text)
        self.assertIn("a\\x1b[2J", run("list", "vectors", "--vectors", file)[1])

    def test_adapters_end_with_the_program(self):
        file = vector_file(self.folder, [clock_case(666)])
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGKILL:
            with self.subTest(number):
                note = os.path.join(self.folder, "pid")
                keeps = adapter(
                    "-c",
                    "import os, runpy, sys; open(%r, 'w').write(str(os.getpid()) + ' ');"
                    " sys.argv[1:] = ['hang']; runpy.run_path(%r)"
                    % (note, os.path.join(ADAPTERS, "misbehave.py")),
                )
                with subprocess.Popen(
                    [SIDESTEP, "conform", "--vectors", file, *keeps],
                    stdout=subprocess.DEVNULL,
                    stderr=subprocess.DEVNULL,
                ) as program:
                    self.assertTrue(eventually(lambda: content(note).endswith(" ")))
                    child = int(content(note))
                    program.send_signal(number)
                    code = program.wait(10)
                self.assertEqual(code, -9 if number == signal.SIGKILL else 128 + number)
                self.assertTrue(eventually(lambda: ended(child)), "the adapter is still running")
                os.remove(note)

    def test_children_of_an_adapter_end_with_a_killed_program(self):
        note = os.path.join(self.folder, "pid")
        keeps = adapter(
            "-c",
            "import os, time; child = os.fork() or time.sleep(60); open(%r, 'w').write('%%d ' %%"
            " child); time.sleep(60)" % note,
        )
        with subprocess.Popen(
            [SIDESTEP, "conform", "--vectors", SMALL, *keeps],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        ) as program:
            self.assertTrue(eventually(lambda: content(note).endswith(" ")))
            program.kill()
        self.assertTrue(
            eventually(lambda: ended(int(content(note)))),
            "the child of the adapter is still running",
        )

    def test_known_failures_must_fail(self):
        file = vector_file(self.folder, [clock_case(1), clock_case(666)])
        known = os.path.join(self.folder, "known")
        for ids, expected in [
            ("clock-666  # reported\n", 0),
            ("clock-666\nclock-1\n", 1),
            ("", 1),
            ("clock-666\nclock-7\n", 1),
        ]:
            with open(known, "w", encoding="utf-8") as stream:
                stream.write("# a list\n\n" + ids)
            self.assertEqual(
                run(
                    "conform",
                    "--known-failures",
                    known,
                    "--vectors",
                    file,
                    *misbehaving("wrong_outcome"),
                )[0],
                expected,
                ids,
            )
        for unreadable in "/proc/self/mem", "/dev/zero":
            code, _, err = run(
                "conform", "--known-failures", unreadable, "--vectors", file, *misbehaving("good")
            )
            self.assertEqual(code, 2)
            self.assertIn(unreadable, err)

    def test_a_list_of_known_failures_that_does_not_exist_yet_is_empty(self):
        file = vector_file(self.folder, [clock_case(1), clock_case(666)])
        options = "conform", "--known-failures", "missing.txt", "--vectors", file
        code, _, err = run(*options, *misbehaving("good"))
        self.assertEqual(code, 0)
        self.assertIn("missing.txt does not exist yet", err)
        self.assertEqual(run(*options, *misbehaving("wrong_outcome"))[0], 1)


if __name__ == "__main__":
    unittest.main()
