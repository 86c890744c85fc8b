"""`sidestep check` finds no fault in the client.

python3 -m client.tests.check_test SIDESTEP PROGRAM [-k PATTERN]
"""

import sys
import unittest

from tests.check import check_test
from tests.check.check_test import MORE_CASES, only
from tests.cli.running import long

PROGRAM = sys.argv.pop(1)


class Client(check_test.Checking):
    def test_short_cases(self):
        self.expect_good(*only("one-killed", "one-busy", "keys"), "--", PROGRAM)

    @long
    def test_blocking_sends(self):
        self.expect_good_in_every_case("--", PROGRAM)

    @long
    def test_async_sends(self):
        self.expect_good_in_every_case("--", PROGRAM, "--async")

    @long
    def test_the_cases_that_are_not_built_in(self):
        self.expect_good(*MORE_CASES, "--", PROGRAM)


if __name__ == "__main__":
    unittest.main(testRunner=check_test.AllAtOnce)
