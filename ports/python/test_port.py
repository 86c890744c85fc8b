"""Tests of the rule, in the order of the specification: cursor, fault table, pick, detector, selection, validation."""
import unittest

from cases import ABC, BOTH, STATE, clock, cursor, data, event, item, last, observe, route, run, select, update


class Index(unittest.TestCase):
    def picks(self, profile, *events):
        return [q["queue"][0] for q in run(profile, ABC, *events) if "queue" in q]

    def test_java_counter_overflows_and_its_sign_is_ignored(self):
        self.assertEqual(self.picks("5.2.0", cursor(2147483645), select(), select(), select()), ["a", "b", "a"])
        self.assertEqual(self.picks("5.2.0", cursor(-2), select(), select()), ["b", "a"])  # 2^31 - 1, then 0
        self.assertEqual(last("5.2.0", ABC, cursor(2147483647), select(), STATE)["topics"]["T"]["cursors"], {"0": -2147483648})

    def test_first_selection_uses_a_random_number(self):
        draws = event("entropy", draws=[-2, 7])
        self.assertEqual(last("5.2.0", ABC, draws, select(), STATE)["topics"]["T"]["cursors"], {"0": -1})
        self.assertEqual(self.picks("strict", draws, select()), ["b"])

    def test_all_sends_of_a_topic_share_the_strict_cursor(self):
        self.assertEqual(self.picks("strict", cursor(1, slot=7), select(), select(slot=1), select(slot=2)), ["b", "c", "a"])

    def test_reset_moves_the_java_counter_to_a_random_value(self):
        draws = event("entropy", draws=[-1, 2147483646])
        outcome = last("5.2.0", ABC, draws, select(reset=True), select(reset=True), STATE)
        self.assertEqual(outcome["topics"]["T"]["cursors"], {"0": 2147483647})
        off = last("5.2.0", ABC, draws, select(reset=True), STATE, latency_switch=False)
        self.assertEqual(off["topics"]["T"]["cursors"], {"0": 0})

    def test_strict_cursor_is_a_position_in_the_list(self):
        for value, broker in ((0, "a"), (4, "b"), (-1, "c"), (-2147483648, "b"), (2147483647, "b")):
            self.assertEqual(self.picks("strict", cursor(value), select()), [broker])
        self.assertEqual(last("strict", ABC, cursor(-7), STATE)["topics"]["T"]["cursors"], {"0": -7})
        self.assertEqual(last("strict", ABC, cursor(-1), select(), STATE)["topics"]["T"]["cursors"], {"0": 0})

    def test_strict_uses_a_random_number_only_if_it_chooses_a_queue(self):
        draws = event("entropy", draws=[1])
        self.assertEqual(self.picks("strict", draws, select(refused=["a", "b", "c"]), select()), ["b"])


class FaultTable(unittest.TestCase):
    LADDER = ((49, 0), (50, 0), (100, 0), (549, 0), (550, 2000), (1799, 2000), (1800, 5000), (3000, 6000), (5000, 10000),
              (15000, 30000))

    def test_ladder(self):
        for latency, d in self.LADDER:
            until = latency + d if d else None
            self.assertEqual(item("strict", "a", clock(latency), observe("a", "answer"))["until"], until)
            self.assertEqual(item("5.2.0", "a", clock(latency), update("a"))["until"], until or 0)

    def test_strict_effect_of_each_observation(self):
        ladder = {"latency": [10, 100, 200], "isolation": [0, 60, 50], "error": 700}
        for what, code, reachable, d in (
                ("answer", 0, True, 0), ("answer", 10, True, 0), ("broker_error", 2, True, 50), ("broker_error", 14, True, 700),
                *(("broker_error", code, True, 0) for code in (1, 13, 16, 17, 29, 204, 205, 1500, 999)),
                ("connect_refused", 0, False, 700), ("undecodable", 0, False, 700), ("closed_fresh", 0, False, 700)):
            shown = item("strict", "a", clock(5), observe("a", what, 5, code=code), ladder=ladder)
            self.assertEqual((shown["reachable"], shown["until"]), (reachable, 5 + d if d else None), (what, code))
        set_back = item("strict", "a", observe("a", "answer", 5), ladder={"latency": [0], "isolation": [50], "error": 700})
        self.assertEqual(set_back["until"], 50)
        for what in ("closed_reused", "no_address", "no_time", "bad_argument", "flow_control", "interrupted", "cancelled",
                     "handed_off"):
            self.assertIsNone(item("strict", "a", observe("a", what)))
        self.assertIsNone(item("strict", "a", observe("a", "broker_error", code=215)))

    def test_silence_isolates_by_latency_or_at_the_cap(self):
        self.assertIsNone(item("strict", "a", clock(549), observe("a", "silent")))
        for now, until in ((550, 2550), (999, 2999), (1000, 11000)):
            shown = item("strict", "a", clock(now), observe("a", "silent", cap=1000))
            self.assertEqual((shown["until"], shown["reachable"]), (until, False))

    def test_an_update_never_shortens_an_isolation(self):
        shown = item("strict", "a", clock(100), observe("a", "connect_refused"), clock(700), observe("a", "answer", 101))
        self.assertEqual((shown["until"], shown["blamed_at"]), (10100, 700))

    def test_only_an_answer_to_a_newer_request_ends_an_isolation(self):
        blamed = clock(100), observe("a", "connect_refused"), clock(120)
        self.assertEqual(item("strict", "a", *blamed, observe("a", "answer", 100))["until"], 10100)
        self.assertEqual(item("strict", "a", *blamed, observe("a", "answer", 101))["until"], 120)
        self.assertEqual(item("strict", "a", *blamed, observe("a", "broker_error", 101, code=13))["until"], 10100)

    def test_a_late_answer_changes_nothing_for_an_unreachable_broker(self):
        blamed = clock(1000), observe("a", "connect_refused", 1000)
        self.assertFalse(item("strict", "a", *blamed, observe("a", "answer", 1000))["reachable"])
        self.assertTrue(item("strict", "a", *blamed, clock(1002), observe("a", "answer", 1001))["reachable"])
        late = item("strict", "a", *blamed, clock(15500), observe("a", "answer", 500))
        self.assertEqual((late["reachable"], late["until"]), (False, 11000))

    def test_java_updates(self):
        shown = item("5.2.0", "a", clock(100), update("a", isolation=True, reachable=False, sent=100), clock(200), update("a", sent=190))
        self.assertEqual(shown, {"until": 10100, "blamed_at": None, "latency": 10, "next_check": 0, "reachable": True,
                                 "available": False, "probing": False})
        self.assertIsNone(item("5.2.0", "a", update("a"), latency_switch=False))

    def test_latency_switch(self):
        off, on = event("switch", on=False), event("switch", on=True)
        self.assertEqual(item("5.2.0", "a", update("a", True), off, clock(50), update("a"))["until"], 10000)
        self.assertEqual(item("5.2.0", "a", off, on, update("a", True))["until"], 10000)
        self.assertIsNone(item("5.2.0", "a", off, update("a", True)))
        self.assertEqual(item("strict", "a", off, observe("a", "connect_refused"))["until"], 10000)

    def test_a_broker_is_available_when_its_isolation_ends(self):
        for profile, fails in (("strict", observe("a", "connect_refused")), ("5.2.0", update("a", True, False))):
            self.assertFalse(item(profile, "a", fails, clock(9999))["available"])
            self.assertTrue(item(profile, "a", fails, clock(10000))["available"])

    def test_remove(self):
        self.assertIsNone(item("5.2.0", "a", update("a", True), event("remove", broker="a")))


class Pick(unittest.TestCase):
    def test_pick_takes_the_first_reachable_broker(self):
        items = update("b"), update("a"), update("c", True, False)
        self.assertEqual(last("5.2.0", event("pick")), {"none": True})
        self.assertEqual(last("5.2.0", *items, event("pick")), {"broker": "a"})
        shuffle = event("entropy", shuffle=["x", "c", "b"])
        self.assertEqual(last("5.2.0", *items, shuffle, event("pick")), {"broker": "b"})
        self.assertEqual(last("5.2.0", items[2], event("pick")), {"none": True})

    def test_strict_has_no_pick(self):
        self.assertEqual(last("strict", observe("a", "answer"), event("pick")), {"none": True})


class Detector(unittest.TestCase):
    FAILS = observe("a", "connect_refused")
    DETECT = event("detect", resolved=["a"])

    def test_strict_probes_brokers_that_are_isolated_unreachable_and_resolved(self):
        probed = {"probed": ["a"], "removed": []}
        nothing = {"probed": [], "removed": []}
        self.assertEqual(last("strict", self.FAILS, self.DETECT), probed)
        self.assertEqual(last("strict", self.FAILS, event("detect", alive=["a"])), nothing)
        self.assertEqual(last("strict", self.FAILS, clock(10000), self.DETECT), nothing)
        self.assertEqual(last("strict", observe("a", "broker_error", code=2), self.DETECT), nothing)
        self.assertEqual(last("strict", self.FAILS, self.DETECT, self.DETECT), nothing)

    def test_strict_waits_between_two_probes(self):
        silent = observe("a", "silent", 0, cap=1000, probe=True)
        shown = item("strict", "a", self.FAILS, self.DETECT, clock(1000), silent)
        self.assertEqual((shown["probing"], shown["next_check"], shown["until"]), (False, 4000, 11000))

    def test_an_answer_to_a_probe_ends_the_isolation_of_a_broker_that_could_not_be_connected_to(self):
        for what, code in (("answer", 0), ("broker_error", 2)):
            answer = clock(50), self.DETECT, clock(2000), observe("a", what, 50, code=code, probe=True)
            back = item("strict", "a", self.FAILS, *answer)
            self.assertEqual((back["reachable"], back["until"]), (True, 2000))
            for blame, until in ((observe("a", "undecodable"), 10000), (observe("a", "silent", cap=0), 10000),
                                 (observe("a", "broker_error", code=14), 10000)):
                self.assertEqual(item("strict", "a", blame, *answer)["until"], until)
        silent_probe = self.DETECT, clock(1000), observe("a", "silent", cap=1000, probe=True)
        next_probe = clock(4000), self.DETECT, observe("a", "answer", 4000, probe=True)
        self.assertTrue(item("strict", "a", self.FAILS, *silent_probe, *next_probe)["available"])

    def test_java_detector_round(self):
        events = update("a", True, False), update("b", True, False), update("c"), clock(5)
        detect = event("detect", resolved=["a", "c"], alive=["a"])
        self.assertEqual(last("5.2.0", *events, detect), {"probed": [], "removed": []})
        self.assertEqual(last("5.2.0", *events, detect, detector=True), {"probed": ["a", "c"], "removed": ["b"]})
        shown = last("5.2.0", *events, detect, STATE, detector=True)["items"]
        self.assertEqual((shown["a"]["reachable"], shown["a"]["next_check"], sorted(shown)), (True, 2005, ["a", "c"]))
        self.assertEqual(last("5.2.0", *events, detect, clock(2004), detect, detector=True), {"probed": [], "removed": []})


class Selection(unittest.TestCase):
    def chosen(self, profile, *events, **settings):
        outcome = last(profile, ABC, *events, **settings)
        return outcome["queue"][0] if "queue" in outcome else outcome

    def test_strict_prefers_untried_brokers_then_healthy_ones(self):
        isolated, dead = observe("a", "broker_error", code=14), observe("a", "connect_refused")
        for events, tried, broker in (
                ((), [], "a"), ((), ["a"], "b"), ((), ["b", "a", "c"], "b"), ((), ["a", "b", "c", "a"], "b"),
                ((isolated,), [], "b"), ((isolated,), ["b"], "c"), ((isolated,), ["b", "c"], "a"), ((dead,), ["c", "b"], "a")):
            self.assertEqual(self.chosen("strict", *events, cursor(0), select(tried=tried)), broker, (events, tried))

    def test_strict_ignores_isolations_while_too_many_brokers_are_strained(self):
        isolated, dead, busy = observe("a", "broker_error", code=14), observe("a", "connect_refused"), observe("b", "broker_error", code=2)
        self.assertEqual(last("strict", route(data("a", 2), data("b")), isolated, cursor(0), select()), {"queue": ["b", 0]})
        self.assertEqual(self.chosen("strict", isolated, busy, cursor(0), select()), "a")
        self.assertEqual(self.chosen("strict", dead, busy, cursor(0), select()), "b")
        slow = clock(9400), observe("a", "answer", 8000)  # isolated until 11400; b is available again, but was busy at 0
        self.assertEqual(self.chosen("strict", busy, *slow, clock(9999), cursor(0), select()), "a")
        self.assertEqual(self.chosen("strict", busy, *slow, clock(10000), cursor(0), select()), "b")

    def test_strict_uses_an_unreachable_broker_only_while_all_others_are_busy(self):
        dead, *busy = observe("a", "connect_refused"), *(observe(broker, "broker_error", code=2) for broker in "bc")
        self.assertEqual(self.chosen("strict", dead, *busy, cursor(0), select()), "a")
        self.assertEqual(self.chosen("strict", dead, *busy, clock(9999), cursor(0), select()), "a")
        self.assertEqual(self.chosen("strict", dead, *busy[:1], cursor(0), select()), "b")

    def test_of_ten_brokers_two_may_be_strained(self):
        for n, strained, chosen in ((9, 1, 1), (9, 2, 0), (10, 2, 2), (10, 3, 0), (14, 2, 2), (15, 3, 3)):
            brokers = ["b%02d" % i for i in range(n)]
            errors = [observe(broker, "broker_error", code=14) for broker in brokers[:strained]]
            queue = last("strict", route(*map(data, brokers)), *errors, cursor(0), select())["queue"]
            self.assertEqual(queue[0], brokers[chosen], (n, strained))

    def test_strict_moves_the_cursor_past_the_chosen_queue(self):
        outcomes = run("strict", ABC, cursor(0), select(refused=["a"]), select(), select(), select())
        self.assertEqual([q["queue"][0] for q in outcomes[2:]], ["b", "c", "a", "b"])

    def test_strict_none(self):
        self.assertEqual(self.chosen("strict", cursor(7), select(refused=["a", "b", "c"])), {"none": True})
        self.assertEqual(last("strict", select()), {"none": True})

    def test_java_prefers_available_then_reachable_brokers(self):
        a_dead, b_slow, c_slow = update("a", True, False), update("b", True), update("c", True)
        self.assertEqual(self.chosen("5.2.0", cursor(2), a_dead, select()), "b")
        self.assertEqual(self.chosen("5.2.0", cursor(2), a_dead, b_slow, c_slow, select()), "b")
        self.assertEqual(self.chosen("5.2.0", cursor(2), select(last="a")), "b")
        self.assertEqual(self.chosen("5.2.0", cursor(2), a_dead, b_slow, c_slow, select(last="b")), "c")
        self.assertEqual(self.chosen("5.2.0", cursor(2), a_dead, update("b", True, False), update("c", True, False), select()), "a")
        self.assertEqual(self.chosen("5.2.0", cursor(2), a_dead, select(), latency_switch=False), "a")

    def test_java_every_probe_advances_the_counter(self):
        outcome = last("5.2.0", ABC, cursor(2), update("a", True), update("b", True), select(), STATE)
        self.assertEqual(outcome["topics"]["T"]["cursors"], {"0": 5})

    def test_java_scan_across_the_wrap_can_miss_a_queue(self):
        off = cursor(2147483645), update("a", True), update("b", True)  # positions 0, 1, 0, then by reachable: 1
        self.assertEqual(self.chosen("5.2.0", *off, select()), "b")

    def test_java_empty_list(self):
        self.assertEqual(last("5.2.0", select()), {"fault": "arithmetic"})
        self.assertEqual(last("5.2.0", event("entropy", draws=[4]), select(), STATE)["topics"]["T"]["cursors"], {"0": 5})

    def test_a_selection_does_not_change_the_list(self):
        for profile in BOTH:
            outcomes = run(profile, ABC, update("a", True), update("b", True), update("c", True), *[select()] * 9, STATE)
            self.assertEqual(outcomes[-1]["topics"]["T"]["queues"], outcomes[0]["queues"])


class Validation(unittest.TestCase):
    def test_the_first_failing_check_is_reported(self):
        for members, kind, code in (
                ({"message": False}, "message_null", 13), ({"topic": None}, "topic_blank", -1),
                ({"topic": " \u3000\x1f"}, "topic_blank", -1), ({"topic": "!" * 128}, "topic_too_long", -1),
                ({"topic": "\U0001f600" * 64}, "topic_too_long", -1), ({"topic": "a\u00a0"}, "topic_characters", -1),
                ({"topic": "a\n"}, "topic_characters", -1), ({"topic": "\u00a0"}, "topic_characters", -1),
                ({"topic": "SELF_TEST_TOPIC", "body": None}, "topic_forbidden", -1), ({"body": None}, "body_null", 13),
                ({"body": 0}, "body_empty", 13), ({"body": 4194305}, "body_too_large", 13),
                ({"body": 3, "max_message_size": 2}, "body_too_large", 13)):
            validate = event("validate", **{"topic": "T", "body": 1, **members})
            self.assertEqual(last("5.2.0", validate), {"fault": kind, "code": code})
            self.assertEqual(last("strict", validate), {"fault": kind, "code": code})

    def test_legal_messages(self):
        for profile in BOTH:
            for topic in ("T", "%RETRY%g", "a|b-c_d", "x" * 127):
                self.assertEqual(last(profile, event("validate", topic=topic, body=4194304)), {})

    def test_template_topic_is_reserved_in_strict(self):
        validate = event("validate", topic="TBW102", body=1)
        self.assertEqual(last("5.2.0", validate), {})
        self.assertEqual(last("strict", validate), {"fault": "topic_conflict", "code": -1})

    def test_trace_topic_is_forbidden_in_strict(self):
        validate = event("validate", topic="RMQ_SYS_TRACE_TOPIC", body=1)
        self.assertEqual(last("5.2.0", validate), {})
        self.assertEqual(last("strict", validate)["fault"], "topic_forbidden")

    def test_forbidden_topics_of_5_4_0(self):
        validate = event("validate", topic="RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC", body=1)
        self.assertEqual(last("5.2.0", validate), {})
        self.assertEqual(last("strict", validate)["fault"], "topic_forbidden")


if __name__ == "__main__":
    unittest.main()
