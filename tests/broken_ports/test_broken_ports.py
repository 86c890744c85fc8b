"""The test vectors catch each planted bug: of the cases in expected.json, each port fails exactly
its own.

    test_broken_ports.py SIDESTEP
"""
import json
import pathlib
import subprocess
import sys
import unittest

SIDESTEP = sys.argv.pop(1)
HERE = pathlib.Path(__file__).resolve().parent


def conform(vector, port):
    """The exit code of `sidestep conform` for one vector."""
    command = [
        SIDESTEP,
        "conform",
        "--rule",
        "strict",
        "--only",
        vector,
        "--",
        sys.executable,
        "-B",
    ]
    return subprocess.run([*command, HERE / port], capture_output=True, check=False).returncode


class BrokenPorts(unittest.TestCase):
    def test_each_port_fails_exactly_its_own_vectors(self):
        bugs = json.loads((HERE / "expected.json").read_text(encoding="utf-8"))
        listed = [name for bug in bugs for name in bug["shown_by"]]
        for bug in bugs:
            with self.subTest(bug["file"]):
                self.assertTrue(bug["shown_by"])
                self.assertEqual(
                    {name: conform(name, bug["file"]) for name in listed},
                    {name: 1 if name in bug["shown_by"] else 0 for name in listed},
                )


if __name__ == "__main__":
    unittest.main()
