"""Tests sidestep serve on 127.0.0.1.

python3 -m tests.cli.serve_test SIDESTEP
"""

import json
import socket
import struct
import unittest

from .running import run
from .servers import Server, frame


def ask(address, request):
    """The header and the body of the response."""
    host, port = address.split(":")
    with socket.create_connection((host, int(port)), 20) as peer, peer.makefile("rb") as stream:
        peer.sendall(request)
        size, header_size = struct.unpack(">II", stream.read(8))
        return json.loads(stream.read(header_size)), stream.read(size - 4 - header_size)


class Serve(unittest.TestCase):
    def test_serve_disconnects_a_client_that_never_reads(self):
        server = Server()
        self.addCleanup(server.end)
        host, port = server.address.split(":")
        with (
            socket.create_connection((host, int(port)), timeout=20) as peer,
            self.assertRaises((ConnectionError, BrokenPipeError)),
        ):
            for _ in range(300):
                peer.sendall(frame({"code": 105, "extFields": {"topic": "T"}}) * 1000)

    def test_a_broker_refuses_what_a_real_one_refuses(self):
        server = Server("--brokers", "1")
        self.addCleanup(server.end)
        _, route = ask(server.address, frame({"code": 105, "extFields": {"topic": "T"}}))
        broker = json.loads(route)["brokerDatas"][0]["brokerAddrs"]["0"]
        complete = {"b": "T", "e": "3", "f": "0", "g": "0", "h": "0"}
        for change, code, remark in [
            ({}, 0, ""),
            ({"i": "TIMER_DELAY_SEC"}, 0, ""),
            ({"g": None}, 1, "extFields.g: is missing"),
            ({"i": "DELAY\1null"}, 1, "properties.DELAY"),
            ({"i": "x" * 33000}, 13, "properties"),
            ({"b": "Other"}, 17, "topic"),
            ({"e": "4"}, 29, "queue"),
        ]:
            response, _ = ask(broker, frame({"code": 310, "extFields": complete | change}, b"x"))
            self.assertEqual(response["code"], code, response)
            self.assertIn(remark, response.get("remark", ""))
        response, _ = ask(broker, frame({"code": 310, "extFields": complete}, bytes(5 << 20)))
        self.assertEqual((response["code"], response["remark"]), (13, "body: has more than 4 MiB"))
        self.assertRegex(server.end()[1], r"a +2\n")

    def test_serve_says_why_it_cannot_read_a_request(self):
        server = Server()
        self.addCleanup(server.end)
        host, port = server.address.split(":")
        with socket.create_connection((host, int(port)), 20) as peer:
            peer.sendall(frame({"code": 105}).replace(b"105}", b"10,}"))
            self.assertEqual(peer.recv(1), b"")
        self.assertIn("cannot read a request: header: is not valid JSON", server.end()[1])

    def test_a_route_query_without_a_topic_finds_none(self):
        server = Server()
        self.addCleanup(server.end)
        self.assertEqual(ask(server.address, frame({"code": 105}))[0]["code"], 17)

    def test_an_invalid_fault_is_named(self):
        for fault in "frozen", "d=frozen", "b=tired", "b=slow", "b=slow:-1", "b=busy:1":
            code, _, err = run("serve", "--topic", "T", "--fault", fault)
            self.assertEqual(code, 2)
            self.assertIn(f"--fault {fault}: ", err)

    def test_a_broker_takes_only_one_fault(self):
        code, _, err = run(*"serve --topic T --fault a=killed --fault a=busy".split())
        self.assertEqual(code, 2)
        self.assertIn("--fault a=busy: this broker already has a fault", err)


if __name__ == "__main__":
    unittest.main()
