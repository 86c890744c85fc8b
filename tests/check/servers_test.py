"""The servers of `sidestep check` refuse what real servers refuse, accept what they accept, and see
whether a consumer would get a message. The codes are those of the releases 4.9.7 and 5.5.1.

    python3 -m tests.check.servers_test SIDESTEP [-k PATTERN]
"""

import json
import os
import sys
import unittest

from tests.check.check_test import (
    HERE,
    SEND,
    AllAtOnce,
    Checking,
    client,
    grpc_client,
    has_ipv6,
    needs_grpc,
    only,
    violations_of,
)
from tests.cli.running import long

SHORT = {"do": "start", "warm_up": 1}, SEND
WITH_KEYS = {"do": "start", "warm_up": 1}, SEND | {"topics": ["OrderedTopic"], "keys": ["k"]}
# bits of the sys flag
ZLIB = str(0x301)
LZ4 = str(0x101)
ZSTD = str(0x201)
# fields of gRPC's system properties
KEYS = 2
ID = 3
ENCODING = 5
TYPE = 6
DELIVERY_TIME = 11
GROUP = 17
LITE_TOPIC = 21
PRIORITY = 22


class Altering(Checking):
    is_grpc = False

    def program(self, change):
        change = json.dumps(change | {"grpc": self.is_grpc})
        return "--", sys.executable, "-B", os.path.join(HERE, "altered_client.py"), change

    def refused(self, code, reason, **change):
        self.expect_refused(reason, *self.own_case(*SHORT), *self.program(change))
        if code:
            self.assertIn(f"responds with the code {code}\n", self.err)

    def accepted(self, **change):
        protocol = "gRPC" if self.is_grpc else "remoting"
        self.expect_good(*self.own_case(*SHORT), *self.program(change), protocol=protocol)

    def damaged(self, reason, **change):
        verdict = self.check(1, *self.own_case(*SHORT), *self.program(change))["own"]
        self.assertIn(reason, violations_of(verdict)["DL-19 broken"])


class Remoting(Altering):
    """[DL-19, DL-21]"""

    def test_a_send_needs_its_fields(self):
        for name in "befgh":
            self.refused(1, f"extFields.{name}: is missing", fields={name: None})
        self.accepted(fields=dict.fromkeys("acdi"))

    def test_malformed_values_are_refused(self):
        self.refused(1, "extFields.l: must be an integer", fields={"l": "null"})
        self.refused(1, "properties.DELAY: must be an integer", labels={"DELAY": "null"})
        self.refused(1, "topic: contains ' '", fields={"b": "TopicTest "})
        self.refused(13, "properties: have more than 32767", labels={"x": "v" * 33000})

    def test_invalid_batches_are_refused(self):
        self.refused(1, "messages[0].size", fields={"m": "True"})
        self.refused(
            13, "properties.DELAY", body="batch", fields={"m": "true"}, labels={"DELAY": 1}
        )
        self.refused(13, "sys flag", body="batch", fields={"m": "true", "f": "4"})

    def test_plausible_spellings_are_accepted(self):
        self.accepted(header={"\\u0001": "\1", "\\u0002": "\2"})
        self.accepted(header={"}}": "}}\0"})
        self.accepted(body="batch", fields={"m": "True"})

    def test_zero_bytes_may_surround_each_header(self):
        self.expect_good(*self.own_case(*SHORT), *client("pads-its-headers"))

    def test_the_report_says_why_a_request_is_unreadable(self):
        self.refused(None, "header: is not valid JSON", header={"}}": ",}}"})

    def test_flags_and_properties_can_hide_a_message(self):
        for flag in 4, 12, 0x10, 0x20:
            self.damaged("sys flag: the bit", fields={"f": str(flag)})
        self.damaged("properties.TRAN_MSG", labels={"TRAN_MSG": "True"})
        self.damaged("properties.DELAY", labels={"DELAY": "18"})
        self.accepted(fields={"f": "10"}, labels={"DELAY": "0", "TRAN_MSG": "false"})

    def test_properties_must_be_readable(self):
        self.damaged("properties: have no", fields={"i": "TAGS=TagA;"})
        self.damaged("properties.UNIQ_KEY", fields={"i": "uniq_key\1AB\2"})
        self.damaged("properties.UNIQ_KEY", fields={"i": "UNIQ_KEY\2AB\1"})
        self.damaged("properties.TAGS", fields={"i": "TAGS\1TagAKEYS\1k"})
        self.accepted(fields={"i": "\2TAGS\1TagA\2KEYS\2UNIQ_KEY\1\2x\1a\1b"})

    def test_a_slip_must_not_lose_the_id_or_the_tag(self):
        self.damaged("UNIQ_KEY: has no \\x02 before", fields={"i": "WAIT\1trueUNIQ_KEY\1AB\2"})
        self.damaged("TAGS: has no \\x01 after", fields={"i": "WAIT\1true\2TAGS=TagA\2"})
        self.damaged("TAGS: is misspelled", fields={"i": "WAIT\1true\2 TAGS\1TagA\2"})

    def test_a_property_may_resemble_one_of_rocketmq(self):
        self.accepted(fields={"i": "order_uniq_key\1x\2KEYS\1uniq_key_17\2HASHTAGS\1y\2keys\1z"})
        self.accepted(fields={"i": "tags\1red\2keys\1z\2"})

    def test_compressed_bodies_are_read(self):
        for flag, body in (
            (LZ4, "lz4"),
            (LZ4, "two lz4 frames"),
            (ZSTD, "zstd"),
            (ZLIB, "padded zlib"),
        ):
            self.accepted(fields={"f": flag}, body=body)
        self.damaged("arrive with another body", fields={"f": LZ4}, body="lz4 of another body")

    def test_a_body_must_decompress(self):
        for flag, body, reason in [
            (LZ4, "zlib", "LZ4 frame"),
            (LZ4, "cut lz4", "LZ4 frame"),
            (LZ4, "linked lz4", "linked LZ4 blocks"),
            (ZSTD, "zlib", "ZSTD frame"),
            (ZSTD, "cut zstd", "ZSTD frame"),
            (ZLIB, "plain", "zlib data"),
            (str(0x401), "zlib", "compression type 4"),
        ]:
            self.damaged(reason, fields={"f": flag}, body=body)
        self.damaged("zlib data", fields={"f": "1", "m": "true"}, body="batch")


@needs_grpc
class Grpc(Altering):
    """[DL-19, DL-21]"""

    is_grpc = True

    def test_a_call_needs_its_fields(self):
        self.refused(40017, "x-mq-client-id: is missing", metadata={"x-mq-client-id": None})
        self.refused(40009, "message_id: is missing", system={ID: " "})
        self.refused(41302, "body: is empty", body="empty")
        self.refused(41301, "body: has more than 4 MiB", body="oversized", compresses_calls=True)
        self.refused(40002, "topic.name", query={1: {}})

    def test_endpoints_must_be_well_formed(self):
        self.refused(50001, "endpoints.scheme", query={2: {2: {1: "127.0.0.1"}}})
        self.refused(50001, "endpoints.addresses.host", query={2: {1: 1, 2: {1: "127.0.0.1:80"}}})
        self.accepted(query={2: {1: 2, 2: {1: "::1"}}})

    def test_a_message_must_suit_a_normal_topic(self):
        for name, system in {
            "message_group": {GROUP: "k"},
            "delivery_timestamp": {DELIVERY_TIME: {}},
            "priority": {PRIORITY: 0},
            "lite_topic": {LITE_TOPIC: "lite"},
            "message_type": {TYPE: 4},
        }.items():
            self.refused(40014, f"{name}: is set, but TopicTest has the type NORMAL", system=system)
        self.accepted(system={GROUP: "", LITE_TOPIC: "", TYPE: 2})

    def test_a_message_must_suit_an_ordered_topic(self):
        self.check(1, *self.own_case(*WITH_KEYS), *self.program({"system": {GROUP: ""}}))
        self.assertIn("message_group: is missing, but OrderedTopic has the type FIFO", self.out)

    def test_labels_must_be_valid(self):
        self.refused(40004, "tag: contains |", labels={"TAGS": "a||b"})
        self.refused(40005, "keys: is blank", system={KEYS: " "})
        self.refused(40006, "message_group: has more", system={GROUP: "k" * 64})
        self.refused(40007, "user_properties.WAIT", labels={"WAIT": "true"})
        self.refused(40007, "user_properties.x", labels={"x": "a\nb"})
        self.refused(43101, "user_properties", labels={f"x{n}": "v" for n in range(128)})
        self.accepted(labels={"TRACE_CONTEXT": "1", "x": ""})

    def test_another_service_is_not_implemented(self):
        self.refused(None, "/apache.rocketmq.v1.", service="apache.rocketmq.v1.MessagingService")

    def test_a_call_may_be_compressed(self):
        self.accepted(compresses_calls=True)

    def test_a_body_must_decompress(self):
        self.damaged("body: ", system={ENCODING: 2})

    def test_a_retry_keeps_the_labels(self):
        """[DL-37]"""
        program = grpc_client("retry-loses-its-tag")
        self.expect_caught(program, "response-lost", "DL-37 broken", "in a retry: the tag TagA")

    def test_a_tracer_may_change_its_properties_but_no_fixed_one(self):
        self.expect_good(*only("response-lost"), *grpc_client("traces"), protocol="gRPC")
        program = grpc_client("traces", "retry-changes-a-property")
        self.expect_caught(program, "response-lost", "DL-37 broken", "the property attempt=1")


class Retries(Checking):
    """[DL-37]"""

    def test_a_retry_keeps_the_labels(self):
        for bug, label in [
            ("retry-loses-its-tag", "the tag TagA"),
            ("retry-loses-its-keys", "the key order-1"),
            ("retry-changes-a-property", "the property attempt=1"),
            ("retry-loses-a-property", "the property colour=blue"),
        ]:
            self.expect_caught(client(bug), "response-lost", "DL-37 broken", "retry: " + label)

    def test_a_label_that_differs_between_messages_must_not_get_lost(self):
        for bug, label in [
            ("retry-loses-the-span", "the property span-id="),
            ("retry-changes-its-own-key", "the key msg-"),
        ]:
            self.expect_caught(client(bug), "response-lost", "DL-37 broken", "retry: " + label)

    def test_a_tracer_may_give_each_attempt_its_own_span(self):
        self.expect_good(*only("response-lost"), *client("traces"))

    def test_a_retry_may_add_and_reorder_labels(self):
        self.expect_good(*only("response-lost"), *client("retry-adds-and-reorders-labels"))

    def test_a_first_attempt_that_arrives_last_is_no_retry(self):
        frozen = {"do": "state", "servers": ["a"], "state": "frozen"}
        case = self.own_case({"do": "start"}, frozen, {"do": "send", "count": 12})
        self.expect_good(*case, *client("retry-adds-and-reorders-labels"))


class Routes(Checking):
    def test_the_next_name_server_is_asked_after_an_error(self):
        """[DL-24]"""
        program = client("asks-no-other-name-server-after-an-error")
        self.expect_caught(program, "name-server-errs", "DL-24 weak", "12 of 12 sends fail")

    @long
    def test_an_error_of_the_name_server_is_no_empty_route(self):
        """[DL-18]"""
        program = client("forgets-the-route-after-an-error")
        self.expect_caught(program, "name-server-forgets", "DL-18 weak", "sends fail")

    @unittest.skipUnless(has_ipv6(), "needs the address ::1")
    def test_an_ipv6_address_needs_no_brackets(self):
        """[DL-31]"""
        program = client("needs-brackets-for-ipv6")
        self.expect_caught(program, "ipv6", "DL-31 weak", "fails each of its first 6 sends")


if __name__ == "__main__":
    unittest.main(testRunner=AllAtOnce)
