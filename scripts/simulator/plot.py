"""Draws scenarios: traffic by broker, failed messages and the 99th percentile over time, clients
side by side.

    plot.py SIDESTEP FOLDER [SCENARIO…] [--rule NAME]…

Needs gnuplot.
"""
import argparse
import csv
import json
import os
import subprocess
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
SCENARIOS = os.path.join(HERE, "../../tools/simulator/scenarios")
TITLES = {
    "strict": "sidestep (strict)",
    "modern-best": "Java 5.5.1, best of twelve",
    "modern-off": "Java 5.5.1, default",
    "modern": "Java 5.5.1, isolation on",
    "kafka": "like Kafka",
    "envoy": "like Envoy",
}


def title_of(client):
    """The name of a simulated client, for readers who do not know the simulator."""
    return TITLES.get(client, client)


def fault_of(scenario):
    """From when to when something is wrong, in s."""
    end = scenario.get("end", 60000)
    faults = scenario.get("faults", [])
    return (
        min((t.get("from", 0) for t in faults), default=0) / 1000,
        max((t.get("to", end) for t in faults), default=0) / 1000,
    )


def scale(lines, columns):
    """Where an axis ends, and the step of its marks: 1, 2 or 5 with zeros, at most four of them."""
    highest = max(4, *(int(line[column] or 0) for line in lines for column in columns))
    step = next(
        step
        for zeros in range(9)
        for step in (10**zeros, 2 * 10**zeros, 5 * 10**zeros)
        if 4 * step >= highest
    )
    return -(-highest // step) * step, step


def gnuplot(script, variables):
    # JSON writes numbers and strings as gnuplot reads them.
    subprocess.run(
        [
            "gnuplot",
            "-e",
            "; ".join(f"{key} = {json.dumps(value)}" for key, value in variables.items()),
            os.path.join(HERE, script),
        ],
        check=True,
    )
    print(variables["out"])


def draw(sidestep, name, clients, out):
    with open(os.path.join(SCENARIOS, name + ".json"), encoding="utf-8") as stream:
        scenario = json.load(stream)
    brokers = min(6, scenario.get("brokers", 3))
    start, end = fault_of(scenario)
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "seconds.csv")
        named = [word for client in clients for word in ("--rule", client)]
        subprocess.run(
            [sidestep, "simulate", name, "--timeline", path, *named],
            stdout=subprocess.DEVNULL,
            check=True,
        )
        with open(path, encoding="utf-8") as stream:
            lines = list(csv.DictReader(stream))
        variables = {
            "csv": path,
            "out": out,
            "scenario": name,
            "about": scenario["about"],
            "clients": " ".join(clients),
            "brokers": brokers,
            "titles": " ".join(f"'{title_of(client)}'" for client in clients),
            "from_s": start,
            "to_s": end,
        }
        for axis, columns in {
            "traffic": ["to_" + b for b in "abcdef"[:brokers]],
            "failed": ["failed"],
            "p99": ["p99_ms"],
        }.items():
            variables[axis + "_top"], variables[axis + "_step"] = scale(lines, columns)
        gnuplot("plot.gp", variables)


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("sidestep", metavar="SIDESTEP")
    parser.add_argument("folder", metavar="FOLDER")
    parser.add_argument("scenarios", metavar="SCENARIO", nargs="*", help="default: every scenario")
    parser.add_argument(
        "--rule", metavar="NAME", action="append", help="default: strict, modern and modern-off"
    )
    args = parser.parse_args()
    os.makedirs(args.folder, exist_ok=True)
    for name in args.scenarios or sorted(
        os.path.splitext(file)[0] for file in os.listdir(SCENARIOS)
    ):
        draw(
            args.sidestep,
            name,
            args.rule or ["strict", "modern", "modern-off"],
            os.path.join(args.folder, name + ".svg"),
        )


if __name__ == "__main__":
    main()
