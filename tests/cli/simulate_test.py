"""sidestep simulate: what it prints and writes, and which errors it names.

    python3 -m tests.cli.simulate_test SIDESTEP
"""
import csv
import json
import os
import unittest

from . import running

SHORT = {
    "about": "a test",
    "rate": 50,
    "producers": 2,
    "end": 20000,
    "faults": [{"kind": "frozen", "brokers": ["a"], "from": 5000, "to": 6000}],
}


def run(*arguments):
    return running.run("simulate", *arguments)


class Simulate(running.Scratch):
    def file(self, name, content):
        path = os.path.join(self.folder, name)
        with open(path, "w", encoding="utf-8") as stream:
            json.dump(content, stream)
        return path

    def lines(self, name):
        with open(os.path.join(self.folder, name), encoding="utf-8") as stream:
            return list(csv.DictReader(stream))

    def test_runs_a_scenario_of_the_user(self):
        summary, seconds = os.path.join(self.folder, "summary.csv"), os.path.join(
            self.folder, "seconds.csv"
        )
        code, out, _ = run(
            self.file("mine.json", SHORT),
            *"--rule modern --rule modern-off --csv".split(),
            summary,
            "--timeline",
            seconds,
        )
        self.assertEqual(code, 0)
        self.assertIn("mine: a test\n3 brokers, 60 % load, 2 producers\n", out)
        self.assertEqual(
            [line["client"] for line in self.lines("summary.csv")], ["modern", "modern-off"]
        )
        self.assertEqual(len(self.lines("seconds.csv")), 2 * 20)

    def test_the_seed_decides_everything(self):
        mine = self.file("mine.json", SHORT)
        self.assertEqual(run(mine, "--seed", "7"), run(mine, "--seed", "7"))
        self.assertNotEqual(run(mine, "--seed", "7"), run(mine, "--seed", "8"))

    def test_takes_clients_from_a_file(self):
        clients = self.file(
            "clients.json",
            [
                {
                    "name": "short",
                    "rule": "modern",
                    "settings": {"latency_max": [500], "not_available_duration": [1000]},
                },
                {"name": "tolerant", "rule": "strict", "settings": {"tolerance": 200}},
            ],
        )
        code, out, _ = run(self.file("mine.json", SHORT), "--clients", clients)
        self.assertEqual(code, 0)
        self.assertRegex(out, r"\nclient +short +tolerant\n")

    def test_fits_80_columns(self):
        clients = [
            f"--rule={name}"
            for name in "strict round-robin kafka classic classic-off modern modern-off".split()
        ]
        for arguments in ["storm-one", *clients], ["--random", "3", "--rule", "round-robin"]:
            code, out, _ = run(*arguments)
            self.assertEqual(code, 0)
            self.assertLessEqual(max(map(len, out.splitlines())), 80, out)

    def test_sums_up_random_scenarios(self):
        code, out, _ = run(
            "--random", "3", "--rule", "kafka", "--csv", os.path.join(self.folder, "runs.csv")
        )
        self.assertEqual(code, 0)
        self.assertRegex(
            out,
            r"\nkafka .*\nmodern-off .*\nmodern .*\noracle +1.00 .*\n\nkafka fails more messages",
        )
        self.assertEqual(
            [line["scenario"] for line in self.lines("runs.csv")],
            [f"random-{n}" for n in (1, 2, 3) for _ in range(4)],
        )

    def test_a_random_scenario_gives_the_same_figures_as_a_file(self):
        options = ("--seed", "5", "--rule", "strict", "--csv")
        run("--random", "2", *options, os.path.join(self.folder, "all.csv"))
        mine = self.file("random-2.json", json.loads(run("random-2", "--seed", "5", "--print")[1]))
        run(mine, *options, os.path.join(self.folder, "one.csv"))
        self.assertEqual(self.lines("one.csv"), [self.lines("all.csv")[4]])

    def test_leaves_out_built_in_scenarios_that_need_more_brokers(self):
        about = json.dumps(json.loads(run("zone-busy-4of9", "--print")[1])["about"])
        self.assertIn(about, run("--print", "--brokers", "4")[1])
        self.assertNotIn(about, run("--print", "--brokers", "3")[1])

    def test_names_what_is_wrong(self):
        wrong = self.file("wrong.json", {**SHORT, "laod": 50})
        latency_table = self.file(
            "latency_table.json",
            [
                {
                    "name": "x",
                    "rule": "modern",
                    "settings": {"latency_max": [5], "not_available_duration": []},
                }
            ],
        )
        balancer = self.file(
            "balancer.json",
            [{"name": "x", "rule": "kafka", "settings": {"send_latency_fault_enable": False}}],
        )
        switch = self.file(
            "switch.json",
            [{"name": "x", "rule": "strict", "settings": {"send_latency_fault_enable": False}}],
        )
        zero = self.file(
            "zero.json", [{"name": "x", "rule": "strict", "settings": {"tolerance": 0}}]
        )
        java = self.file(
            "java.json", [{"name": "x", "rule": "modern", "settings": {"tolerance": 9}}]
        )
        mine = self.file("mine.json", SHORT)
        for arguments, complaint in [
            ((wrong,), "wrong.json: laod: unknown member"),
            (("no-such",), "no-such: neither a file nor a scenario; see: sidestep list scenarios"),
            ((mine, "--rule", "5.5"), "5.5: no such rule"),
            ((mine, "--rule", "off"), "classic-off, modern, modern-off, strict, round-robin"),
            ((mine, "--clients", latency_table), "latency_table.json: [0].settings.latency_max: "),
            (
                (mine, "--clients", balancer),
                "balancer.json: [0].settings: a balancer has no settings",
            ),
            ((mine, "--clients", switch), "[0].settings: strict has only the setting tolerance"),
            (
                (mine, "--clients", zero),
                "[0].settings.tolerance: is out of range; expected 1 ms to 1000 s",
            ),
            ((mine, "--clients", java), "[0].settings.tolerance: is a setting of strict only"),
            (("random-1x",), "random-1x: neither a file nor a scenario"),
            (("--random", "0"), "0 is not a number from 1 to 100000"),
            (("--random", "1", "pause"), "excludes"),
            ((mine, "--load", "0"), "mine: load: 0 is not from 1 to 1000"),
        ]:
            with self.subTest(complaint):
                code, _, err = run(*arguments)
                self.assertEqual(code, 2)
                self.assertIn(complaint, err)


if __name__ == "__main__":
    unittest.main()
