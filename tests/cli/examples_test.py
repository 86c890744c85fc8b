"""Runs examples/orders.cpp against sidestep serve.

python3 -m tests.cli.examples_test SIDESTEP ORDERS
"""

import os
import subprocess
import sys
import unittest

from .servers import Server

ORDERS = sys.argv.pop(1)


class Examples(unittest.TestCase):
    def test_orders(self):
        server = Server("--brokers", "1")
        self.addCleanup(server.end)
        variables = {**os.environ, "ACCESS_KEY": "me", "SECRET_KEY": "secret"}
        out = subprocess.check_output(
            [ORDERS, server.address, "T"], env=variables, text=True, timeout=60
        )
        self.assertRegex(out, r"^order-7 is in a/\d\n[0-9A-F]{32} is in a/\d\n$")
        self.assertRegex(server.end()[1], r"a +4\n")


if __name__ == "__main__":
    unittest.main()
