"""The test vectors catch each planted bug: of the cases in expected.json, each port fails exactly
its own."""
import json
import pathlib
import sys
import unittest

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path.insert(0, str(ROOT / "examples"))
import check  # noqa: E402


class BrokenPorts(unittest.TestCase):
    def test_each_port_fails_exactly_its_own_vectors(self):
        bugs = json.loads((HERE / "expected.json").read_text(encoding="utf-8"))
        listed = [name for bug in bugs for name in bug["shown_by"]]
        for bug in bugs:
            with self.subTest(bug["file"]):
                results = check.judge(
                    ROOT / "spec/vectors", "strict", [sys.executable, "-B", HERE / bug["file"]]
                )
                self.assertTrue(bug["shown_by"])
                self.assertEqual(
                    [name for name in listed if results[name] != "passed"], bug["shown_by"]
                )


if __name__ == "__main__":
    unittest.main()
