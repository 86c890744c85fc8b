"""A finding must show in the client that has the bug, and only there. Both are checked with small clients."""
import contextlib
import io
import json
import pathlib
import re
import sys
import tempfile
import unittest
import unittest.mock

import page
import published
import stories

SAMPLE = published.SAMPLE
FINDING = {"id": "no-retry", "clients": ["small"], "requirement": "DL-3", "title": "The client never retries", "users": "Messages are lost.",
           "story": "queues a1 b1; down a; send 4", "expected": "broker b stores the messages", "wrong": "^a/0 failed"}
# Sends to the brokers in turn and never retries.
NEVER_RETRIES = """
import itertools, json, sys
for line in sys.stdin:
    results = []
    for case in json.loads(line).get("batch", []):
        down, turn, outcomes = [], itertools.cycle([["a", 0], ["b", 0]]), []
        for event in case["events"]:
            down = event["brokers"] if event["do"] == "down" else down
            queue = next(turn) if event["do"] == "send" else None
            outcomes.append({"attempts": [queue], "error": "refused" if queue[0] in down else None} if queue else {})
        results.append({"outcomes": outcomes})
    print(json.dumps({"batch": results}), flush=True)
"""


class Findings(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        client = pathlib.Path(folder, "client.py")
        client.write_text(NEVER_RETRIES, encoding="utf-8")
        self.client = [sys.executable, str(client)]

    def test_a_finding_shows_in_the_client_with_the_bug(self):
        shown, lines = stories.shows(FINDING, self.client)
        self.assertTrue(shown)
        self.assertEqual(lines, ["a/0 failed: refused", "b/0 stored"] * 2)
        self.assertEqual(published.replay([FINDING], {"name": "small"}, self.client), ({"no-retry": lines}, []))

    def test_a_finding_that_does_not_show_is_a_complaint(self):
        _, complaints = published.replay([FINDING], {"name": "small"}, SAMPLE)
        self.assertIn("small does not show the finding no-retry", complaints[0])

    def test_a_finding_that_accuses_the_sample_port_is_a_complaint(self):
        self.assertEqual(published.accused([FINDING]), [])
        self.assertIn("no-retry", published.accused([FINDING | {"wrong": "b/0 stored"}])[0])

    def test_a_bug_that_depends_on_chance_gets_several_tries(self):
        for tries, shown in ((1, False), (3, True)):
            with unittest.mock.patch.object(stories, "play", side_effect=[["a/0 b/0 stored"], ["b/0 stored"], ["a/0 failed"]]):
                self.assertEqual(stories.shows(FINDING | {"tries": tries}, [])[0], shown)

    def test_an_adapter_that_ends_is_no_success(self):
        shown, lines = stories.shows(FINDING, [sys.executable, "-c", "raise SystemExit('no licence')"])
        self.assertFalse(shown)
        self.assertIn("no licence", lines[0])

    def test_an_unknown_step_is_an_error(self):
        with self.assertRaisesRegex(ValueError, "no step 'dance'"):
            stories.events("queues a1; dance")


class Verdicts(unittest.TestCase):
    def test_a_violation_counts_only_if_its_case_shows_it_again(self):
        runs = [{"DL-3": ["fails", "retries"], "DL-4": ["fails", "arrives"], "DL-5": ["holds", "recovers"]},
                {"DL-3": ["fails", "retries"], "DL-4": ["holds", "arrives"], "DL-5": ["not judged", "recovers"]}]
        with unittest.mock.patch.object(published, "check", side_effect=runs):
            found = published.verdicts({"name": "small"}, SAMPLE)
        self.assertEqual({name: state for name, (state, _) in found.items()}, {"DL-3": "fails", "DL-4": "not judged", "DL-5": "holds"})

    def test_a_client_whose_adapter_fails_is_a_complaint(self):
        for state, complaints in (("not judged", 1), ("holds", 0)):
            with unittest.mock.patch.object(published.install, "install"), contextlib.redirect_stderr(io.StringIO()), \
                    unittest.mock.patch.object(published, "verdicts", return_value={"DL-1": [state, ""], "DL-2": ["not judged", ""]}):
                self.assertEqual(len(published.judge({"name": "small"}, [], True)[1]), complaints)

    def test_a_finding_is_a_violation_even_if_no_other_case_shows_it(self):
        judged = {"requirements": {"DL-3": ["holds", "retries"], "DL-4": ["holds", "arrives"]}, "findings": {"stuck": ["a/0 failed"]}}
        findings = [{"id": "stuck", "requirement": "DL-4", "also": ["DL-3"]}, {"id": "of another client", "requirement": "DL-3"}]
        states = {name: state for name, (state, _) in published.with_findings(judged, findings)["requirements"].items()}
        self.assertEqual(states, {"DL-3": "holds", "DL-4": "fails"})
        self.assertEqual(published.with_findings({"skipped": "no network"}, findings), {"skipped": "no network"})


class Unexplained(unittest.TestCase):
    def complaints(self, finding, result):
        return published.unexplained([finding], {"small": result})

    def test_a_violation_that_no_finding_of_the_client_names_is_a_complaint(self):
        result = {"requirements": {"DL-3": ["fails", "retries"], "DL-4": ["fails", "arrives"], "DL-5": ["holds", "recovers"]}}
        [complaint] = self.complaints(FINDING, result)
        self.assertIn("small violates DL-4, but none of its findings names DL-4", complaint)
        self.assertEqual(self.complaints(FINDING | {"also": ["DL-4"]}, result), [])
        self.assertEqual(len(self.complaints(FINDING | {"also": ["DL-4"], "clients": ["new"]}, result)), 2)

    def test_a_skipped_client_is_no_complaint(self):
        self.assertEqual(self.complaints(FINDING, {"skipped": "no network"}), [])

    def test_the_exit_code_is_1(self):
        client = {"name": "small", "package": "small", "version": "1.0", "language": "Go"}
        judged = {"small": {"requirements": {"DL-4": ["fails", "arrives"]}}}
        for finding, code in ((FINDING, 1), (FINDING | {"also": ["DL-4"]}, 0)):
            files = {"clients.json": [client], "findings.json": [finding]}
            with unittest.mock.patch.multiple(published, load=files.get, judge_all=lambda *_, **__: [], results=lambda *_: judged), \
                    unittest.mock.patch("sys.argv", ["published.py"]), contextlib.redirect_stdout(io.StringIO()) as out:
                self.assertEqual(published.main(), code)
            self.assertEqual("small violates DL-4" in out.getvalue(), code == 1)


class Adapters(unittest.TestCase):
    def test_no_adapter_has_more_than_100_lines(self):
        for client in published.load("clients.json"):
            own = "release_" + client["version"].replace(".", "_")
            files = [path for path in (published.ROOT / "ports" / client["folder"]).iterdir() if path.is_file() and path.name != "Cargo.toml"]
            used = [path for path in files if path.stem == own or not path.stem.startswith("release_")]
            lines = {path.name: len(path.read_text(encoding="utf-8").splitlines()) for path in used}
            self.assertLessEqual(sum(lines.values()), 100, f"the adapter of {client['name']} has {sum(lines.values())} lines: {lines}")


class SlowBuilds(unittest.TestCase):
    def test_a_slow_build_starts_only_on_request(self):
        client = {"name": "never-built", "package": "never-built", "version": "1.0", "language": "Rust", "slow": True}
        result, _ = published.judge(client, [], patient=False)
        self.assertIn("./dev ports never-built", result["skipped"])
        self.assertIn("skipped: the first build takes 10 minutes", page.table([client], {"never-built": result}))


class Page(unittest.TestCase):
    def test_each_client_has_a_line_even_if_it_was_skipped(self):
        clients = [{"name": name, "package": name, "version": "1.0", "language": "Go"} for name in ("small", "other", "new")]
        results = {"small": {"requirements": {"DL-3": ["fails", "retries"]}, "findings": {"no-retry": ["a/0 failed: refused"]}},
                   "other": {"skipped": "npm: no network"}}
        text = page.text(clients, [FINDING | {"also": ["DL-4"]}], results)
        for words in ("| ✗ |", "skipped: npm: no network", "not judged yet", "The client never retries", "[DL-3, DL-4]", "a/0 failed: refused"):
            self.assertIn(words, text)

    def test_every_finding_names_known_clients_and_requirements(self):
        names = {client["name"] for client in published.load("clients.json")}
        requirements = set(re.findall(r"\*\*(DL-\d+)\*\*", (published.ROOT / "spec/delivery.md").read_text(encoding="utf-8")))
        for finding in (one for one in published.load("findings.json") if "withdrawn" not in one):
            self.assertLessEqual(set(finding["clients"]), names, json.dumps(finding))
            self.assertLessEqual(set(page.violated(finding)), requirements, json.dumps(finding))


if __name__ == "__main__":
    unittest.main()
