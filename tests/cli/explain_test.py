"""Tests `sidestep explain` and `sidestep list`.

    explain_test.py SIDESTEP
"""
import json
import os
import re
import unittest

from running import ROOT, SMALL, Scratch, clock_case, run, vector_file


class Explain(Scratch):
    def listed(self, *arguments):
        return json.loads(run("list", "--json", *arguments)[1])

    def test_lists_the_rules_with_their_rows(self):
        self.assertRegex(run("list")[1], r"\n5.1.3 +5.1.1 +5.1.3 +4.9.4 *\n")
        self.assertRegex(run("list")[1], r"\nclassic +4.0.0 +4.1.0 +4.0.0 +4.2.0\n")
        self.assertRegex(run("list")[1], r"\nmodern +5.2.0 .* 5.5.0\n")
        self.assertIn(
            {
                "rule": "5.1.3",
                "selection": "5.1.1",
                "send_loop": "5.1.3",
                "validation": "4.9.4",
                "same_as": "",
            },
            self.listed("rules"),
        )

    def test_the_program_contains_its_vectors(self):
        source = os.path.join(ROOT, "spec", "vectors")
        self.assertEqual(self.listed("vectors"), self.listed("vectors", "--vectors", source))

    def test_explains_each_kind_of_id(self):
        for subject, words in [
            ("ST-14", "ST-14 MUST: "),
            ("one-killed", "a broker is killed"),
            ("one-killed", "Instead: "),
            ("chosen queue exists", "The chosen queue exists"),
            ("strict", "an isolated broker is never chosen"),
            ("classic", "Java client 4.2.0 does with sendLatencyFaultEnable on"),
            ("5.1.3-off", "sendLatencyFaultEnable off"),
            ("5.1.3", "selects like 5.1.1, sends like 5.1.3, and validates like 4.9.4"),
            ("round-robin", "a rival"),
            ("pause", '"troubles"'),
            ("random-12", '"troubles"'),
            ("selection/report C01", "explained for"),
        ]:
            with self.subTest(subject):
                code, out, err = run("explain", subject)
                self.assertEqual(code, 0, err)
                self.assertIn(words, out)

    def test_each_property_has_its_text(self):
        for row in self.listed("properties"):
            text = run("explain", row["id"])[1]
            self.assertEqual(
                re.findall(r"^(?:Property )?(\d+)\. \*\*", text, re.M), [row["number"]]
            )

    def test_lists_each_requirement_that_a_case_names(self):
        named = {case["requirement"] for case in self.listed("cases")} | {"ST-14", "SE-22"}
        self.assertLessEqual(named, {row["id"] for row in self.listed("requirements")})

    def test_says_how_to_replay_a_saved_story(self):
        path = os.path.join(self.folder, "avoids.txt")
        with open(path, "w") as file:
            file.write("wait 2000\n")
        code, _, err = run("explain", path)
        self.assertEqual(code, 2)
        self.assertIn("sidestep conform --part saved", err)

    def test_explains_a_file_with_cases_of_the_check(self):
        code, out, _ = run("explain", os.path.join(ROOT, "tools", "check", "cases.json"))
        self.assertEqual(code, 0)
        self.assertIn(run("explain", "one-killed")[1], out)

    def test_errors_in_vector_files_name_the_place(self):
        good = json.dumps({"version": 1, "cases": [clock_case(1)]})
        path = os.path.join(self.folder, "odd.json")
        for text, words in [
            ("\ufeff" + good, "byte order mark"),
            (
                good.replace('"now": 1', '"now": 1, "now": 2'),
                "cases[0].events[0].now: duplicate key",
            ),
            (
                good.replace('"now": 1', '"now": 123456789012345678901234567890'),
                "cases[0].events[0].now: is out of the range",
            ),
            ('{"version":1,\n "cases":]}', "line 2, column 10"),
            (good + "\n{}", "line 2, column 1"),
            ("", "line 1, column 1"),
            (good.replace('["5.2.0"]', "[]"), "cases[0].expect[0].for: is empty"),
            (
                good.replace('[{"do": "clock", "now": 1}]', "[]").replace("[{}]", "[]"),
                "cases[0].events: is empty",
            ),
        ]:
            with self.subTest(words):
                with open(path, "w", encoding="utf-8") as stream:
                    stream.write(text)
                code, _, err = run("explain", path)
                self.assertEqual(code, 2)
                self.assertIn(words, err)
        os.mkfifo(os.path.join(self.folder, "fifo"))
        for special in os.path.join(self.folder, "fifo"), "/dev/null":
            code, _, err = run("explain", special)
            self.assertEqual(code, 2)
            self.assertIn("not a regular file", err)
        code, _, err = run("explain", vector_file(self.folder, []))
        self.assertEqual(code, 2)
        self.assertIn("contains no case", err)

    def test_compares_the_core_with_the_expectations(self):
        self.assertEqual(run("explain", SMALL)[0], 0)
        with open(SMALL, encoding="utf-8") as stream:
            cases = json.load(stream)["cases"]
        cases[0]["expect"][0]["outcomes"][2]["queue"][1] = 7
        code, out, _ = run("explain", vector_file(self.folder, cases))
        self.assertEqual(code, 1)
        self.assertIn("small-round, 5.1.4, at event 3", out)

    def test_compares_cursors(self):
        events = [{"do": "cursor", "topic": "T", "value": 5}, {"do": "state"}]
        for cursor, code in (5, 0), (6, 1):
            state = {"topics": {"T": {"queues": [], "cursors": {"0": cursor}}}, "items": {}}
            case = {
                "id": "cursor",
                "group": "index",
                "events": events,
                "expect": [{"for": ["5.2.0"], "outcomes": [{}, state]}],
            }
            self.assertEqual(run("explain", vector_file(self.folder, [case]))[0], code)

    def test_shows_where_two_rules_differ(self):
        code, out, _ = run(
            "explain", "small-round", "--vectors", SMALL, "--rule", "5.2.0", "--rule", "strict"
        )
        self.assertEqual(code, 0)
        self.assertIn("the first difference is at event 3", out)
        pipe = os.path.join(self.folder, "pipe")
        os.mkfifo(pipe)
        for subject, words in (pipe, "not a regular file"), (
            "gone.json",
            "gone.json: can't be read",
        ):
            code, _, err = run("explain", subject, "--vectors", "nowhere")
            self.assertEqual(code, 2)
            self.assertIn(words, err)


if __name__ == "__main__":
    unittest.main()
