"""Tests how runs compare with the scorecard, and how records of real servers are judged. It needs
no downloads.

    scorecard_test.py JUDGE_RECORD
"""

import sys
import types
import unittest
from unittest import mock

from . import confirm, scorecard
from .page import CASES, page
from .real_cluster import MAIN_TOPIC, Copy
from .real_run import Run, Send
from .rows import ALWAYS, NOT_RUN, SOMETIMES, Row, updated

STABLE = Row("java", "one-resets", "weak", ALWAYS, "DL-3", "1 of 48 sends fail")
VARYING = STABLE._replace(frequency=SOMETIMES)


def verdict(grade):
    violations = [STABLE._asdict() | {"grade": grade}] if grade in ("weak", "broken") else []
    return {"id": STABLE.case, "grade": grade, "figures": grade, "violations": violations}


class ComparisonTest(unittest.TestCase):
    def changes_after(self, recorded, grades, title="Java"):
        """The case must be run exactly once for each of these grades."""
        client = {"name": STABLE.client, "title": title}
        measurement = scorecard.Measurement(client, recorded, reuse=False)
        measurement.file = mock.Mock()
        runs = [[verdict(grade)] for grade in grades]
        with mock.patch.object(scorecard, "check", side_effect=runs) as check:
            measurement.complete()
        self.assertEqual(check.call_count, len(grades))
        return measurement.changed_rows()

    def test_a_difference_in_every_run_is_a_change(self):
        self.assertEqual(self.changes_after([STABLE], ["good"] * 4), [STABLE])
        self.assertEqual(self.changes_after([], ["weak"] * 4), [STABLE])

    def test_different_new_failures_in_every_run_are_a_change(self):
        changed = self.changes_after([], ["weak", "broken"] * 2)
        self.assertEqual([row.grade for row in changed], ["weak", "broken"])

    def test_a_difference_in_some_runs_is_no_change(self):
        self.assertEqual(self.changes_after([STABLE], ["good", "good", "good", "weak"]), [])
        self.assertEqual(self.changes_after([], ["weak", "good"]), [])

    def test_a_varying_result_may_occur_or_not(self):
        self.assertEqual(self.changes_after([VARYING], ["good"]), [])
        self.assertEqual(self.changes_after([VARYING], ["weak"]), [])

    def test_a_varying_result_excuses_no_other_grade(self):
        broken = STABLE._replace(grade="broken")
        self.assertEqual(self.changes_after([VARYING], ["broken"] * 4), [broken])

    def test_a_run_on_a_busy_machine_does_not_count(self):
        self.assertEqual(self.changes_after([], [scorecard.TOO_BUSY] + ["weak"] * 4), [STABLE])

    def test_our_producer_gets_no_second_run(self):
        self.assertEqual(self.changes_after([], ["weak"], title="sidestep"), [STABLE])

    def test_the_scorecard_remembers_that_a_result_varies(self):
        self.assertEqual(updated([STABLE], [VARYING]), [VARYING])
        self.assertEqual(updated([VARYING], [STABLE]), [VARYING])
        self.assertEqual(updated([VARYING], []), [VARYING])
        self.assertEqual(updated([STABLE], []), [])

    def test_the_page_says_that_a_result_varies(self):
        row = VARYING._replace(client="java-async", status="confirmed")
        self.assertIn("| 1/48 fail in some runs of [one-resets](#the-cases) |", page([row]))
        self.assertIn("`one-resets`: 1 of 48 sends fail in some runs", page([row]))

    def test_a_case_that_was_not_run_is_marked_until_it_has_a_result(self):
        row = Row("java-async", "slow-recovers", NOT_RUN)
        self.assertEqual(page([row]).count("| ✓ ‡ |"), 1)
        self.assertIn("not been run on this client: `slow-recovers`", page([row]))
        self.assertNotIn("‡", page(updated([row], [])))


class ConfirmationTest(unittest.TestCase):
    CASE = CASES["fair-shares"]
    FIGURE = "8 of 8 queues are used, the fullest gets 60 %"
    UNEVEN = Row("java", "fair-shares", "weak", ALWAYS, "DL-12", FIGURE)

    def status(self, failure, tried_brokers=(), held_up=(), unused_queues=0):
        """Judges a run that stores most messages in one queue, and none in the next few."""
        step = len(self.CASE["steps"]) - 1
        usable = [(broker, queue) for broker in "bc" for queue in range(4)]
        route = [("a", 0), *usable]
        copies = {}
        cluster = types.SimpleNamespace(copies=copies.get, tried_brokers={})
        suspect = confirm.Suspect(command=[], is_grpc=False, case=self.CASE, failures=[failure])
        run = Run(suspect, cluster, suffix="")
        run.usable[step] = usable
        for number, (broker, queue) in enumerate(40 * usable[:1] + usable[1 + unused_queues :]):
            name = f"msg-{number}"
            copies[name] = [Copy(broker, queue, MAIN_TOPIC, name.encode(), id=name)]
            cluster.tried_brokers[name] = {broker, *tried_brokers}
            run.sends[name] = Send(
                name=name,
                body=name,
                topic=MAIN_TOPIC,
                key="",
                phase="step",
                step=step,
                process=1,
                route=route,
                offered=set(route),
                began=number,
                ended=number + 0.1,
                results=1,
                is_ok=True,
            )
        status, _figure = confirm.status_of(failure, self.CASE, run.record(held_up))
        return status

    def test_only_a_queue_that_was_offered_belongs_to_an_old_route(self):
        copies = {"msg-0": [Copy("a", 5, MAIN_TOPIC, b"msg-0", id="0")]}
        cluster = types.SimpleNamespace(copies=copies.get, tried_brokers={})
        run = Run(confirm.Suspect([], False, self.CASE, []), cluster, suffix="")
        send = Send("msg-0", "msg-0", MAIN_TOPIC, "", "step", 0, 1, [("a", 0)], {("a", 0)}, began=0)
        self.assertFalse(run.uses_old_route(send))
        send.offered.add(("a", 5))
        self.assertTrue(run.uses_old_route(send))

    def test_the_same_violation_confirms_a_failure(self):
        self.assertEqual(self.status(self.UNEVEN), "confirmed")

    def test_retries_excuse_an_uneven_spread_as_in_the_check(self):
        self.assertEqual(self.status(self.UNEVEN, tried_brokers=["a"]), "refuted")

    def test_another_grade_or_symptom_confirms_nothing(self):
        self.assertEqual(self.status(self.UNEVEN._replace(grade="broken")), "not shown")
        self.assertEqual(self.status(self.UNEVEN._replace(figure=STABLE.figure)), "not shown")

    def test_a_busy_machine_neither_confirms_nor_refutes(self):
        whole_run = {"begin": 0, "end": 60000}
        self.assertEqual(self.status(self.UNEVEN, held_up=[whole_run]), "not shown")

    def test_a_busy_machine_does_not_explain_an_unused_queue_of_a_broker_in_use(self):
        whole_run = {"begin": 0, "end": 60000}
        self.assertEqual(
            self.status(self.UNEVEN, held_up=[whole_run], unused_queues=1), "confirmed"
        )

    def test_a_skipped_topic_refutes_no_failure_of_the_recovery_phase(self):
        failure = self.UNEVEN._replace(requirement="DL-29", figure="sends to T still fail")
        self.assertEqual(self.status(failure), "not shown")

    def test_a_good_run_does_not_refute_a_varying_result(self):
        varying = self.UNEVEN._replace(frequency=SOMETIMES)
        self.assertEqual(self.status(varying, tried_brokers=["a"]), "not shown")


if __name__ == "__main__":
    confirm.JUDGE = sys.argv.pop(1)
    unittest.main()
