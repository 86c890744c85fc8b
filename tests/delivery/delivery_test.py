"""The profile `delivery` accepts every correct design, and names the right requirement for every planted bug.

    delivery_test.py SIDESTEP [TEST…]     TEST: only these, as unittest names them
"""
import json
import os
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree

from bugs import BUGS
from clients import DESIGNS

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))
PAGE = os.path.join(ROOT, "spec", "delivery.md")
PORT = os.path.join(ROOT, "ports", "python", "adapter.py")
EXAMPLE = os.path.join(ROOT, "examples", "delivery", "adapter.py")
SEEDS = range(1, 4)
SIDESTEP = sys.argv.pop(1) if len(sys.argv) > 1 else "sidestep"


class Verdict:
    """What `sidestep check` says about an adapter."""

    def __init__(self, adapter, *options):
        command = [sys.executable, "-B", *adapter]
        with tempfile.TemporaryDirectory() as folder:
            junit = os.path.join(folder, "junit.xml")
            done = subprocess.run([SIDESTEP, "check", "--junit", junit, *options, "--", *command], capture_output=True, text=True, check=False)
            self.code, self.text = done.returncode, done.stdout + done.stderr
            suites = ElementTree.parse(junit).getroot().findall("testsuite")
        self.failed = {suite.get("name").removeprefix("delivery."): suite.find("testcase/failure") for suite in suites if suite.get("failures") != "0"}


def client(name):
    """The adapter with a client of this folder."""
    return [os.path.join(HERE, "adapter.py"), name]


def changed(document, **members):
    """A saved failure with other members."""
    return document | {"delivery": document["delivery"] | members}


def example():
    """The text of the simplest adapter, for tests that change it."""
    with open(EXAMPLE, encoding="utf-8") as stream:
        return stream.read()


class Delivery(unittest.TestCase):
    def test_the_sample_port_conforms(self):
        verdict = Verdict([PORT], "--profile", "delivery")
        self.assertEqual(verdict.code, 0, verdict.text)

    def test_an_adapter_may_ask_for_sends_only(self):
        verdict = Verdict([EXAMPLE], "--profile", "delivery")
        self.assertEqual(verdict.code, 0, verdict.text)

    def test_an_adapter_that_does_not_learn_the_time_gets_a_hint(self):
        source = example()
        for old, new in (("self.turn = random", "self.avoided = set()\n        self.turn = random"),
                         ("order = queues[first:] + queues[:first]", "order = sorted(queues[first:] + queues[:first], key=lambda queue: queue[0] in self.avoided)"),
                         ("order.sort(", "self.avoided.add(broker)\n            order.sort(")):
            self.assertIn(old, source)
            source = source.replace(old, new)
        verdict = Verdict(["-c", source], "--profile", "delivery")
        self.assertIn("DL-5", verdict.failed)
        self.assertIn("the adapter also needs the event `clock`", verdict.text)

    def test_an_error_of_the_runtime_is_not_clear(self):
        source = example()
        for error in "divided by 0", "integer modulo by zero", "Illegal modulus zero", "undefined method `broker' for nil":
            with self.subTest(error):
                verdict = Verdict(["-c", source.replace("the topic has no queues", error)], "--profile", "delivery")
                self.assertEqual(set(verdict.failed), {"DL-8"}, verdict.text)

    def test_every_correct_design_conforms(self):
        for name in DESIGNS:
            for seed in SEEDS:
                with self.subTest(name, seed=seed):
                    verdict = Verdict(client(name), "--seed", str(seed), "--allow-skips")
                    self.assertEqual((verdict.code, list(verdict.failed)), (0, []), verdict.text)

    def test_every_planted_bug_is_found_and_named(self):
        with open(PAGE, encoding="utf-8") as stream:
            page = stream.read()
        for name, (requirement, similar, _) in BUGS.items():
            with self.subTest(name):
                verdict = Verdict(client(name), "--timeout", "1.5")
                self.assertEqual(verdict.code, 1, verdict.text)
                self.assertIn(requirement, verdict.failed, verdict.text)
                story = verdict.failed[requirement].text
                self.assertIn("=> ", story)
                self.assertIn(story.split("\n")[0].removeprefix("Users of this client: "), page)
                named = next((line for line in story.splitlines() if line.startswith("Similar bug: ")), "")
                self.assertIn(similar, named, story)

    def test_a_bug_without_a_public_report_is_not_called_similar(self):
        for name in "AlwaysTheFirstQueue", "EveryProcessStartsAtTheFirstQueue", "ErrorIsReportedAsStored":
            with self.subTest(name):
                verdict = Verdict(client(name))
                self.assertNotIn("Similar bug: ", verdict.failed[BUGS[name][0]].text)

    def test_an_error_of_the_adapter_is_not_blamed_on_the_client(self):
        source = example()
        start = "client = Client()"
        self.assertIn(start, source)
        for wrong, headline in (("sys.exit('no licence')", "nothing judged, because the adapter itself failed"),
                                ("print('loading')", "nothing judged, because the adapter itself failed"),
                                ("'\"key\"' in line and print('a key')", "; the adapter itself failed in ")):
            with self.subTest(wrong):
                verdict = Verdict(["-c", source.replace(start, f"{start}; {wrong}")], "--profile", "delivery")
                self.assertEqual((verdict.code, set(verdict.failed)), (1, {"incident"}), verdict.text)
                self.assertIn(headline, verdict.text.splitlines()[0])
                self.assertIn("incident: the adapter itself failed, first in the case", verdict.text)

    def test_an_adapter_without_attempts_is_at_fault(self):
        source = example()
        self.assertIn("attempts.append(queue) or", source)
        verdict = Verdict(["-c", source.replace("attempts.append(queue) or", "")], "--profile", "delivery")
        self.assertEqual((verdict.code, set(verdict.failed)), (1, {"incident"}), verdict.text)
        self.assertIn("nothing judged, because the adapter itself failed", verdict.text.splitlines()[0])
        self.assertIn("it reported no attempt in any send", verdict.text)

    def test_an_answer_of_the_wrong_form_is_the_only_complaint(self):
        verdict = Verdict(["-c", example().replace("attempts.append(queue)", "attempts.append([queue[0], str(queue[1])])")], "--profile", "delivery")
        self.assertIn("the adapter itself failed, first in the case", verdict.text)
        self.assertNotIn("reported no attempt", verdict.text)

    def test_cases_that_hang_keep_no_other_case_from_running(self):
        source = example()
        self.assertIn("            order.sort(", source)
        verdict = Verdict(["-c", source.replace("            order.sort(", "            __import__('time').sleep(99)\n            order.sort(")],
                          "--profile", "delivery", "--timeout", "0.2")
        self.assertEqual(verdict.code, 1, verdict.text)
        self.assertIn("DL-4", verdict.failed)
        self.assertNotIn("not run", verdict.text)

    def test_an_adapter_that_always_hangs_is_not_asked_for_ever(self):
        verdict = Verdict(["-c", example().replace("client = Client()", "__import__('time').sleep(99)")], "--profile", "delivery", "--timeout", "0.2")
        self.assertEqual(verdict.code, 1, verdict.text)
        self.assertRegex(verdict.text, r"incident: \d{2,} cases not run: the adapter answered none of the first cases")

    def test_a_known_failure_is_accepted_while_it_fails(self):
        for known, code in ("DL-10", 0), ("DL-10\nDL-1", 1), ("", 1):
            with self.subTest(known), tempfile.NamedTemporaryFile("w", suffix=".txt") as listed:
                listed.write(known)
                listed.flush()
                verdict = Verdict(client("EveryProcessStartsAtTheFirstQueue"), "--known-failures", listed.name)
                self.assertEqual(verdict.code, code, verdict.text)

    def test_saved_failures_are_found_again(self):
        for bug in "StaysOnADeadBroker", "KeyIsHashedWithASeedOfTheProcess":
            with self.subTest(bug), tempfile.TemporaryDirectory() as folder:
                first = Verdict(client(bug), "--profile", "delivery", "--out", folder)
                wrong = {name for name in first.failed if name.startswith("DL-")}
                self.assertEqual(len(os.listdir(folder)), len(wrong), first.text)
                again = Verdict(client(bug), "--profile", "delivery", "--cases", folder)
                self.assertEqual((again.code, set(again.failed)), (1, wrong), again.text)
                good = Verdict(client("random_start"), "--profile", "delivery", "--cases", folder)
                self.assertEqual((good.code, list(good.failed)), (0, []), good.text)

    def test_a_bad_saved_case_is_refused_with_its_faulty_part(self):
        good = {"version": 1, "delivery": {"requirement": "DL-4", "name": "x", "processes": 1, "events": [{"do": "route", "queues": [["a", 0]]}]}}
        for wrong, complaint in (
                ({"cases": []}, "is no saved failure"), (good | {"version": 2}, "version: is 2"),
                (changed(good, requirement="none"), "delivery.requirement: there is no requirement"), (changed(good, processes=0), "delivery.processes"),
                (changed(good, events=[]), "must begin with the event"), (changed(good, events=[{"do": "dance"}]), 'unknown event "dance"'),
                (changed(good, events=[{"do": "route", "queues": [["", 0]]}]), "delivery.events[0].queues: a broker's name"),
                (changed(good, events=[{"do": "route", "queues": [["a", 1]]}]), "must be ordered by broker")):
            with self.subTest(complaint), tempfile.NamedTemporaryFile("w", suffix=".json") as file:
                json.dump(wrong, file)
                file.flush()
                done = subprocess.run([SIDESTEP, "check", "--profile", "delivery", "--cases", file.name, "--", "false"], capture_output=True, text=True, check=False)
                self.assertEqual(done.returncode, 2)
                self.assertIn(file.name, done.stderr)
                self.assertIn(complaint, done.stderr)


if __name__ == "__main__":
    unittest.main()
