"""A build without gRPC checks remoting clients, and tells the users of others what to do.

python3 -m tests.check.without_grpc_test SIDESTEP
"""

import unittest

from tests.cli.running import ROOT, adapter, run

OPENS_HTTP2 = r"""
import os, socket, sys
server = socket.create_connection(os.environ["NAMESRV_ADDR"].split(":"))
server.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
sys.stdin.read()
"""


class WithoutGrpc(unittest.TestCase):
    def test_a_remoting_client_is_checked(self):
        client = adapter(f"{ROOT}/tests/check/client.py")
        code, out, err = run("check", "--only", "one-killed", *client)
        self.assertEqual(code, 2 if "too busy for some cases" in out else 0, out + err)

    def test_a_grpc_client_gets_the_remedy_instead_of_a_grade(self):
        code, out, err = run("check", *adapter("-c", OPENS_HTTP2))
        self.assertEqual((code, out), (2, ""))
        self.assertRegex(err, "^sidestep: the program uses gRPC, .*-DSIDESTEP_GRPC=ON")


if __name__ == "__main__":
    unittest.main()
