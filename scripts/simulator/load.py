"""Checks the limits that `strict` must keep under load, and facts about other clients, with the
simulator.

    python3 -m scripts.simulator.load SIDESTEP [--random FOLDER] [--write]

It runs the named scenarios, and exits with 1 if a limit is missed.

    --random FOLDER    also 900 random scenarios with all balancers, and 3,000 with Java's default.
                       FOLDER gets their results; results that it has already are used again
    --write            also updates the tables of docs/simulator.md: with --random those of the
                       random scenarios, else that of the hard cases
"""
import argparse
import json
import os
import statistics
import sys

from .results import NOISE, markdown, named, output, read, simulate, verdict, write

SEEDS, EACH = (101, 102, 103), 300  # never tune the rule with these seeds
TAIL_SEED, TAIL, PIECE = 104, 3000, 100  # rare losses need many scenarios; nor tune with this seed
BAD_LOSS = 5  # points of failed messages, beyond those of Java
JAVA, BALANCERS = "modern-off", ("round-robin", "kafka", "envoy", "peak-ewma")
# Why `strict` loses badly in a scenario of TAIL_SEED, by its number.
CAUSES = {
    816: (
        "The client pauses for longer than the timeout, and the 24 sends in flight fail. The"
        " simulated Java client accepts their responses afterwards."
    ),
    834: (
        "Brokers need 1 s, so a hedge from one that loses responses comes too late. Java's ten"
        " threads happen to meet that broker only once."
    ),
    1447: (
        "Four of 16 brokers stay isolated for 20 s after they recover, which overloads the others"
        " at 90 % load."
    ),
    1854: (
        "Seven of 16 brokers are killed, and their traffic overloads the others at once. Java"
        " collapses too, but later, once it has stopped sending to the dead ones."
    ),
    2231: (
        "One of two brokers is killed, and the other is overloaded with more attempts than from"
        " Java. Sends in flight during the client's pause also fail."
    ),
    2335: (
        "Brokers need half of the timeout, so a hedge from the grey broker comes too late. Each of"
        " the 300 producers has to discover that broker itself."
    ),
    2908: (
        "Isolating half of the brokers at 90 % load overloads the others until nearly all responses"
        " are late."
    ),
    2914: (
        "The sample is tiny: 7 of 19 sends fail, against 4 of 22. Half of the brokers hang, and the"
        " others need 3.3 s."
    ),
}
JAVA_CLIENTS = (JAVA, "modern")  # with sendLatencyFaultEnable off and on
COMPARED = ("strict", *JAVA_CLIENTS, *BALANCERS, "oracle")
# For each scenario, the best of JAVA_CLIENTS and of the settings in TUNED.
BEST_JAVA, TUNED = "modern-best", os.path.join(os.path.dirname(__file__), "tuned.json")
with open(TUNED, encoding="utf-8") as file:
    TUNED_CLIENTS = [client["name"] for client in json.load(file)]
BASELINES = (*JAVA_CLIENTS, BEST_JAVA)
RANKED = ("strict", BEST_JAVA, *COMPARED[1:])
NOTHING_FAILS = (
    "healthy-16-queues",
    "all-slow",
    "storm",
    "storm-one",
    "zone-busy-4of9",
    "catch-up",
)
# In these scenarios a rule can do harm by itself. The most that may fail, in % of the messages:
MAY_FAIL = {
    "storm-60-producers": 1,
    "calm-300-producers": NOISE,
    "busy-and-slow": 0.5,
    "no-room": 0.9,
    "code13-far": 1,
}
HARD_CASES = (
    *NOTHING_FAILS,
    "zone-slow",
    "slow-500",
    "threads-zone",
    "rare-grey",
    "rare-zone",
    "overload-costly",
    *MAY_FAIL,
    "slow-period",
)


def best_java(name, results):
    """The result of BEST_JAVA in a scenario. `results` must include JAVA_CLIENTS and TUNED."""
    java = [results[name, client] for client in (*JAVA_CLIENTS, *TUNED_CLIENTS)]
    return min(java, key=lambda result: (result.failed, result.mean))


# ---- named scenarios ----


def limits_of_named(sidestep):
    of = simulate(sidestep, *NOTHING_FAILS, "zone-slow", "slow-500", *named("strict"))
    of |= simulate(sidestep, *MAY_FAIL, "oversize-1-in-10", *named("strict"))
    of |= simulate(sidestep, "threads-zone", *named("strict", "oracle"))
    of |= simulate(sidestep, "far-no-permission", *named("strict", "round-robin"))
    return {
        **{
            f"{name}: strict fails at most {NOISE} %": of[name, "strict"].failed <= NOISE
            for name in NOTHING_FAILS
        },
        **{
            f"{name}: strict fails at most {most} %": of[name, "strict"].failed <= most
            for name, most in MAY_FAIL.items()
        },
        "oversize-1-in-10: the queues differ by at most 5 %": (
            of["oversize-1-in-10", "strict"].queues_differ <= 5
        ),
        "all-slow: strict stores at most 1 % twice": of["all-slow", "strict"].twice <= 1,
        **{
            f"{name}: the p90 of strict is below 20 ms": of[name, "strict"].p90 < 20
            for name in ("zone-slow", "slow-500")
        },
        "threads-zone: strict keeps half of the oracle's throughput": (
            2 * of["threads-zone", "strict"].per_second >= of["threads-zone", "oracle"].per_second
        ),
        "far-no-permission: strict fails no more than round robin": (
            of["far-no-permission", "strict"].failed
            <= of["far-no-permission", "round-robin"].failed + NOISE
        ),
    }


def facts(sidestep):
    clients = named("strict", "round-robin", "classic", "modern", JAVA)
    of = simulate(sidestep, "calm", "pause", "grey", *clients) | simulate(
        sidestep, "slow", "--load", 30, *clients
    )
    return {
        "nothing fails without faults": all(
            result.failed == 0 for result in of.values() if result.scenario == "calm"
        ),
        "without faults strict fills the queues as evenly as round robin": (
            of["calm", "strict"].queues_differ <= of["calm", "round-robin"].queues_differ + 1
        ),
        "strict recovers from a pause at once": of["pause", "strict"].recovery in (0, 1, 2),
        "strict fails no more than without isolation": all(
            of[s, "strict"].failed < of[s, "round-robin"].failed + NOISE for s in ("pause", "grey")
        ),
        "no send of strict fails during a grey failure": of["grey", "strict"].failed < NOISE,
        "without isolation nothing fails in a pause": (
            of["pause", "round-robin"].failed == of["pause", JAVA].failed == 0
        ),
        "without isolation a cluster recovers from a pause at once": of["pause", JAVA].recovery in (
            0,
            1,
            2,
        ),
        "with isolation the clients of modern keep it from recovering": (
            of["pause", "modern"].recovery is None
        ),
        "a grey broker costs classic little with isolation": of["grey", "classic"].failed < 5,
        "isolation avoids a slow broker if the others have room": (
            max(of["slow", "strict"].p90, of["slow", "modern"].p90)
            < 100
            < 700
            < of["slow", JAVA].p90
        ),
    }


def hard_cases_table(sidestep):
    balancers = ("peak-ewma", "oracle")  # peak-ewma is the best real one
    of = simulate(
        sidestep, *HARD_CASES, *named("strict", *JAVA_CLIENTS, *balancers), "--clients", TUNED
    )
    of |= {(name, BEST_JAVA): best_java(name, of) for name in HARD_CASES}
    clients = ("strict", JAVA, BEST_JAVA, *balancers)
    return markdown(
        ("scenario", *clients),
        [
            (
                f"`{name}`",
                *(
                    f"{of[name, client].failed:.1f} · {of[name, client].mean:.0f}"
                    for client in clients
                ),
            )
            for name in HARD_CASES
        ],
    )


# ---- random scenarios: the figures of `sidestep simulate --random`, over several seeds ----


class ScenarioRuns:
    """A random scenario, and the result of each client."""

    def __init__(self, seed, name, scenario, results):
        self.seed, self.name, self.scenario = seed, name, scenario
        self.of = {client: results[name, client] for client in COMPARED}
        self.of[BEST_JAVA] = best_java(name, results)
        self.threads, self.load = scenario.get("threads", 0), scenario.get("load", 60)
        self.is_fault_free = "faults" not in scenario and not self.threads and self.load <= 60

    def times_slower(self, client):
        mine, oracle = self.of[client], self.of["oracle"]
        return (
            max(1, oracle.per_second) / max(1, mine.per_second)
            if self.threads
            else mine.mean / oracle.mean
        )

    def more_failures(self, client, java):
        return self.of[client].failed - self.of[java].failed

    def needless_duplicates(self, client, java):
        saved = max(0, -self.more_failures(client, java))
        return self.of[client].twice - self.of[java].twice - saved


class Standing:
    def __init__(self, client, scenarios):
        self.time = statistics.geometric_mean(one.times_slower(client) for one in scenarios)
        self.failed = statistics.mean(one.of[client].failed for one in scenarios)
        self.twice = statistics.mean(one.of[client].twice for one in scenarios)
        self.more_failures, self.needless_duplicates = (
            [sum(loss(one, client, java) > NOISE for one in scenarios) for java in BASELINES]
            for loss in (ScenarioRuns.more_failures, ScenarioRuns.needless_duplicates)
        )
        self.queues_differ = statistics.median_high(
            one.of[client].queues_differ for one in scenarios if one.is_fault_free
        )


def cached(path, sidestep, *arguments):
    """The results in this CSV file. Runs the simulator if the file is missing."""
    if not os.path.exists(path):
        output(sidestep, *arguments, "--csv", path)
    return read(path)


def run_random(sidestep, folder):
    names = [f"random-{number}" for number in range(1, EACH + 1)]
    for seed in SEEDS:
        stem, command = os.path.join(folder, f"load-{seed}"), (sidestep, *names, "--seed", seed)
        results = cached(f"{stem}.csv", *command, *named(*COMPARED))
        results |= cached(f"{stem}-tuned.csv", *command, "--clients", TUNED)
        scenarios = output(sidestep, "--random", EACH, "--seed", seed, "--print").splitlines()
        for name, line in zip(names, scenarios):
            yield ScenarioRuns(seed, name, json.loads(line), results)


def bad_losses(sidestep, folder):
    """The number, and the results of `strict`, JAVA and BEST_JAVA, for each bad loss."""
    for first in range(1, TAIL + 1, PIECE):
        path = os.path.join(folder, f"load-{TAIL_SEED}-{first}.csv")
        numbers = range(first, first + PIECE)
        names = [f"random-{number}" for number in numbers]
        results = cached(path, sidestep, *names, "--seed", TAIL_SEED, *named("strict"))
        for number, name in zip(numbers, names):
            ours = results[name, "strict"]
            if ours.failed <= BAD_LOSS:  # no bad loss, whatever Java does
                continue
            java_path = os.path.join(folder, f"load-{TAIL_SEED}-{number}-java.csv")
            java = cached(java_path, sidestep, name, "--seed", TAIL_SEED, *named(JAVA))[name, JAVA]
            if ours.failed - java.failed > BAD_LOSS:
                tuned = simulate(
                    sidestep, name, "--seed", TAIL_SEED, *named(*JAVA_CLIENTS), "--clients", TUNED
                )
                yield number, (ours, java, best_java(name, tuned))


def losses_table(losses):
    if not losses:
        return "There is no such scenario.\n"
    return markdown(
        ("scenario", "strict", JAVA, BEST_JAVA, "cause"),
        [
            (
                f"`random-{number}`",
                *(f"{result.failed:.1f}" for result in results),
                CAUSES.get(number, "unknown"),
            )
            for number, results in losses
        ],
    )


def limits_of_random(of):
    strict = of["strict"]
    return {
        f"strict takes at most 1.53 times the oracle's time: {strict.time:.3f}": (
            strict.time <= 1.53
        ),
        "no balancer is more than 3 % faster": all(
            of[balancer].time >= 0.97 * strict.time for balancer in BALANCERS
        ),
        "strict fails at most 0.4 points more than the oracle": (
            strict.failed <= of["oracle"].failed + 0.4
        ),
        "strict fails fewer messages than each balancer": all(
            strict.failed < of[balancer].failed for balancer in BALANCERS
        ),
        "strict fails more than either setting of Java in at most 4 % of the scenarios": max(
            strict.more_failures[: len(JAVA_CLIENTS)]
        ) <= 0.04 * EACH * len(SEEDS),
        "without faults the queues differ at most a point more than with round robin": (
            strict.queues_differ <= of["round-robin"].queues_differ + 1
        ),
    }


def standings_table(of):
    standings = [
        (
            f"`{client}`",
            f"{one.time:.2f}",
            f"{one.failed:.2f}",
            f"{one.twice:.2f}",
            " / ".join(map(str, one.more_failures)),
            " / ".join(map(str, one.needless_duplicates)),
            f"{one.queues_differ:.1f}",
        )
        for client, one in of.items()
    ]
    head = (
        "client",
        "time × oracle",
        "failed %",
        "stored twice %",
        "fails more",
        "needless duplicates",
        "queues differ %",
    )
    return markdown(head, standings)


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("sidestep", metavar="SIDESTEP")
    parser.add_argument("--random", metavar="FOLDER")
    parser.add_argument("--write", action="store_true")
    args = parser.parse_args()
    held = facts(args.sidestep) | limits_of_named(args.sidestep)
    if args.random:
        scenarios = list(run_random(args.sidestep, args.random))
        standings = {client: Standing(client, scenarios) for client in RANKED}
        held |= limits_of_random(standings)
        losses = list(bad_losses(args.sidestep, args.random))
        explained = {number for number, *_ in losses} == CAUSES.keys()
        held[f"CAUSES explains exactly the losses of over {BAD_LOSS} points"] = explained
        tables = [standings_table(standings), losses_table(losses)]
        print(*tables, sep="\n")
        if args.write:
            write("./dev slow load --write", tables)
    elif args.write:
        write("./dev update", [hard_cases_table(args.sidestep)])
    return verdict(held)


if __name__ == "__main__":
    sys.exit(main())
