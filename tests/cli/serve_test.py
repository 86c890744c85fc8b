"""Tests sidestep serve on 127.0.0.1.

python3 -m tests.cli.serve_test SIDESTEP
"""

import socket
import unittest

from .running import run
from .servers import Server, frame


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
