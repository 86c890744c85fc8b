"""The test vectors catch each planted bug: of the cases in expected.json, each port fails exactly
its own.

    test_broken_ports.py SIDESTEP
"""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree

SIDESTEP = sys.argv.pop(1)
HERE = pathlib.Path(__file__).resolve().parent


def failed_vectors(vectors, port):
    """Those of the vectors that the port fails."""
    with tempfile.TemporaryDirectory() as folder:
        junit = pathlib.Path(folder, "report.xml")
        options = "--rule=strict", f"--junit={junit}", *(f"--only={name}" for name in vectors)
        command = [SIDESTEP, "conform", *options, "--", sys.executable, "-B", HERE / port]
        subprocess.run(command, capture_output=True, check=False)
        tests = xml.etree.ElementTree.parse(junit).iter("testcase")
        return {test.get("name") for test in tests if test.find("failure") is not None}


class BrokenPorts(unittest.TestCase):
    def test_each_port_fails_exactly_its_own_vectors(self):
        bugs = json.loads((HERE / "expected.json").read_text(encoding="utf-8"))
        listed = [name for bug in bugs for name in bug["shown_by"]]
        for bug in bugs:
            with self.subTest(bug["file"]):
                self.assertTrue(bug["shown_by"])
                self.assertEqual(failed_vectors(listed, bug["file"]), set(bug["shown_by"]))


if __name__ == "__main__":
    unittest.main()
