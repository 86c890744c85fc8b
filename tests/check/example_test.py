"""examples/check.py gives the verdicts of `sidestep check`, case by case, and says what is wrong with a port that it can't judge.

    example_test.py SIDESTEP
"""
import json
import os
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree
from unittest import mock

SIDESTEP = os.environ["SIDESTEP"] = sys.argv.pop(1)  # adapters/wrapped.py reads the variable
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
VECTORS = os.path.join(ROOT, "spec", "vectors")
sys.path.insert(0, os.path.join(ROOT, "examples"))
import check  # noqa: E402


def python(*path):
    return [sys.executable, "-B", os.path.join(ROOT, *path)]


def declaring(**changes):
    """A correct adapter whose hello has these changes."""
    return [*python("tests", "check", "adapters", "declares.py"), json.dumps(changes)]


SAMPLE = python("ports", "python", "adapter.py")
WITHOUT_SENDS = ["clock", "entropy", "cursor", "switch", "route", "select", "observe", "remove", "pick", "detect", "validate", "state"]  # as the Java clients


def by_the_kit(profile, command):
    with tempfile.TemporaryDirectory() as folder:
        report = os.path.join(folder, "report.xml")
        subprocess.run([SIDESTEP, "check", "--vectors", VECTORS, "--profile", profile, "--junit", report, "--", *command], stdout=subprocess.DEVNULL, check=False)
        return {test.get("name"): next((child.tag for child in test if child.tag in ("failure", "skipped")), "passed")
                for test in xml.etree.ElementTree.parse(report).iter("testcase")}


def by_the_example(profile, command):
    return {name: "failure" if isinstance(result, tuple) else result for name, result in check.judge(VECTORS, profile, command).items()}


class Example(unittest.TestCase):
    def test_it_judges_as_the_kit_does(self):
        with open(os.path.join(ROOT, "tests", "broken_ports", "expected.json"), encoding="utf-8") as stream:
            broken = [("strict", python("tests", "broken_ports", bug["file"])) for bug in json.load(stream)]
        for profile, command in [("strict", SAMPLE), ("5.2.0", declaring(events=WITHOUT_SENDS)), *broken]:
            with self.subTest(profile=profile, command=command):
                self.assertEqual(by_the_example(profile, command), by_the_kit(profile, command))

    def test_it_skips_more_cases_than_the_kit(self):
        """The kit has a core, and so knows which events do not matter."""
        for profile, command in [("5.2.0", declaring(exposes=["items"], cursor="none")), ("strict", declaring(exposes=[], clock="none"))]:
            with self.subTest(profile=profile):
                kit = by_the_kit(profile, command)
                self.assertEqual(set(kit.values()), {"passed", "skipped"})
                judged = {name: verdict for name, verdict in by_the_example(profile, command).items() if verdict != "skipped"}
                self.assertEqual(judged, {name: kit[name] for name in judged})
                self.assertGreater(list(kit.values()).count("passed"), len(judged))

    def test_a_different_verdict_would_be_seen(self):
        self.assertNotEqual(by_the_example("strict", SAMPLE), by_the_kit("strict", python("tests", "broken_ports", "excluded_for_ever.py")))

    def test_what_it_can_not_judge(self):
        for words, arguments in {
                "no case for profile strict": ["nowhere", "strict", "--", *SAMPLE], "its profiles: 4.0.0": [VECTORS, "9.9", "--", *SAMPLE],
                "No such file": [VECTORS, "strict", "--", "no-such-port"], "ended with exit code 3": [VECTORS, "strict", "--", "sh", "-c", "exit 3"],
                "wrote 'hi": [VECTORS, "strict", "--", "echo", "hi"], "timed out": [VECTORS, "strict", "--", "sleep", "9"],
                "must serve 5.1.0": [VECTORS, "5.1.0", "--", *SAMPLE], "check.py FOLDER PROFILE": [VECTORS]}.items():
            with self.subTest(words), mock.patch.object(check, "TIMEOUT", 1 if words == "timed out" else 60), mock.patch("sys.stderr") as said:
                self.assertEqual(check.main(arguments), 2)
                self.assertIn(words, "".join(call.args[0] for call in said.write.call_args_list))


if __name__ == "__main__":
    unittest.main()
