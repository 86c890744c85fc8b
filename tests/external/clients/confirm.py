"""Runs the cases in which clients failed again, on real servers, and says whether the same
violation shows. real_run.py records what happens, and the judge of `sidestep check` decides.

confirm() is the interface. It runs this file in new namespaces, each with a cluster: stdin has a
pickled group of suspects at a time, and stdout a line with their results.
"""

import concurrent.futures
import json
import os
import pickle
import re
import subprocess
import sys
import tempfile
import threading
import typing

from tests.external.real_servers import processes
from tests.external.real_servers.processes import Failed

from . import real_cluster
from .install import OUT, SIDESTEP
from .real_run import is_change, recovery_steps, run_together
from .rows import KILL_WAS_HIDDEN, SOMETIMES

JUDGE = SIDESTEP.with_name("judge_record")
CACHE = OUT / "real-results.json"
CLUSTERS = max(os.cpu_count() // 2, 1)  # an idle cluster needs a third of a core
# These need each response, retry or connection, which the commit logs do not show.
UNOBSERVED_REQUIREMENTS = {"DL-11", "DL-14", "DL-15", "DL-20", "DL-30"}


def is_in_recovery(failure):
    return failure.figure.startswith("sends to ")


class Suspect(typing.NamedTuple):
    """A client that has failed in a case on emulated servers."""

    command: list
    is_grpc: bool
    case: dict  # as `sidestep check` has run it
    failures: list  # of Row

    def steps(self):
        """The recovery phase takes long, so it runs only for a failure in that phase."""
        steps = self.case["steps"]
        if any(map(is_in_recovery, self.failures)):
            return steps + recovery_steps(steps)
        return steps

    def changes(self):
        return list(filter(is_change, self.steps()))

    def states(self):
        return {step.get("state") for step in self.changes()}

    def kills_a_broker(self):
        return any(
            step.get("state") == "killed" and "a" in step["servers"] for step in self.changes()
        )


def without_failures(suspects, names):
    """Leaves out the failures with these names, and the suspects that have no others."""
    remaining = []
    for suspect in suspects:
        if failures := [row for row in suspect.failures if row.name not in names]:
            remaining.append(suspect._replace(failures=failures))
    return remaining


def why_unsupported(suspect, failure):
    """None if real servers can show this failure."""
    if any(step.get("failover") for step in suspect.changes()):
        return "the real cluster has no controller that could replace a master"
    states = suspect.states()
    if "busy" in states and suspect.is_grpc:
        return 'we found no way to make a real proxy return "too many requests"'
    if "pieces" in states:
        return "we found no way to make a real server pause within a response"
    if failure.requirement in UNOBSERVED_REQUIREMENTS:
        return "this is not observed on real servers"
    return None


def violations_in(case, record):
    """The grade and the figure of each requirement that the judge finds violated."""
    document = json.dumps({"case": case, "record": record})
    return json.loads(subprocess.check_output([JUDGE], input=document, text=True))


def symptom_of(figure):
    """The words of a figure's first symptom, without its numbers and topics."""
    return re.sub(r"\d+|\w*Topic\w*|; .*", "", figure)


def topics_without_recovery(record):
    """`sidestep check` makes each topic writable before that phase. A real run skips the topics
    that have no writable queue."""
    used = {send["topic"] for send in record["sends"]}
    return sorted(used - {send["topic"] for send in record["sends"] if send["phase"] == "recovery"})


def status_of(failure, case, record):
    """Whether the record confirms this row, and the figure or the reason."""
    if violation := violations_in(case, record).get(failure.requirement):
        has_same_symptom = symptom_of(violation["figure"]) == symptom_of(failure.figure)
        is_same = has_same_symptom and violation["grade"] == failure.grade
        return "confirmed" if is_same else "not shown", violation["figure"]
    if "failure" in record:
        return "not shown", "the program " + record["failure"]["words"]
    if failure.requirement in violations_in(case, record | {"held_up": []}):
        return "not shown", "the machine was too busy to judge"
    if is_in_recovery(failure) and (topics := topics_without_recovery(record)):
        return "not shown", "the recovery phase sent nothing to " + ", ".join(topics)
    could_be_missed = (
        failure.frequency == SOMETIMES
        or case.get("host_names")  # real brokers have no host names here
        or case["id"] == "one-stopping"  # older brokers say "go away" to more clients
        or failure.figure.startswith("the program")  # perhaps in the recovery phase
    )
    return "not shown" if could_be_missed else "refuted", "no violation"


def confirm_group(cluster, suspects):
    """Returns the results by the name of the failure. What the first run does not confirm gets a
    second one, in which the faults are injected in another way."""
    results = {}
    # A real restart is so slow that a client may read a route without the first broker, which the
    # case does not intend.
    needs_other_way = suspects[0].case["id"] == "rolling-restart"
    for other_way in needs_other_way, True:
        for suspect, record in run_together(cluster, suspects, other_way):
            for failure in suspect.failures:
                status, figure = status_of(failure, suspect.case, record)
                if status == "confirmed" and other_way and suspect.kills_a_broker():
                    figure += KILL_WAS_HIDDEN
                print(f"real servers: {failure.name}: {status}: {figure}", file=sys.stderr)
                results[failure.name] = {"status": status, "real_figure": figure}
        confirmed = {name for name in results if results[name]["status"] == "confirmed"}
        suspects = without_failures(suspects, confirmed)
        if not suspects:
            break
    return results


def serve_groups(folder):
    """The main function of a worker."""
    cluster = real_cluster.Cluster(folder)
    while sys.stdin.buffer.peek():
        suspects = pickle.load(sys.stdin.buffer)
        try:
            results = confirm_group(cluster, suspects)
        except Failed as error:
            print(f"real servers: {suspects[0].case['id']}: {error}", file=sys.stderr)
            results = {}
        print(json.dumps(results), flush=True)


def groups_of(suspects):
    """Clients share a run of the cluster if their cases begin with the same changes."""

    def fits(suspect, group):
        own = suspect.changes()
        longest = group[0].changes()
        if "drops_telemetry" in suspect.states():  # only the first client would meet that fault
            return False
        if suspect.case.get("ipv6") != group[0].case.get("ipv6"):
            return False
        if (suspect.case["id"] == "name-server-errs") != (
            group[0].case["id"] == "name-server-errs"
        ):
            return False  # it has a second name server
        if not own:  # its start would only delay the others
            return not longest
        return longest[: len(own)] == own

    groups = []
    for suspect in sorted(suspects, key=lambda each: (-len(each.changes()), each.case["id"])):
        if fitting := [group for group in groups if fits(suspect, group)]:
            fitting[0].append(suspect)
        else:
            groups.append([suspect])
    return groups


def run_worker(groups, save):
    """Starts a cluster, and gives it groups until the shared iterator has no more."""
    with tempfile.TemporaryDirectory() as folder:
        command = [*real_cluster.ISOLATED_PYTHON, __spec__.name, folder]
        worker = processes.start(command, subprocess.PIPE, stdin=subprocess.PIPE, stderr=None)
        with worker:
            for group in groups:
                pickle.dump(group, worker.stdin)
                worker.stdin.flush()
                line = worker.stdout.readline()
                if not line:
                    return
                save(json.loads(line))


def confirm(suspects, reuse):
    """Returns the status and the real_figure of each failure, by its name. With `reuse`, runs only
    what the last call has not decided. Raises Failed."""
    results = json.loads(CACHE.read_bytes()) if reuse and CACHE.exists() else {}
    lock = threading.Lock()

    def save(more):
        with lock:
            results.update(more)
            CACHE.write_text(json.dumps(results, indent=1), encoding="utf-8")

    for suspect in suspects:
        for failure in suspect.failures:
            if reason := why_unsupported(suspect, failure):
                results[failure.name] = {"status": "not shown", "real_figure": reason}
    if groups := groups_of(without_failures(suspects, results)):
        real_cluster.jars()  # a worker has no network
        waiting = iter(groups)
        count = min(CLUSTERS, len(groups))
        with concurrent.futures.ThreadPoolExecutor(count) as pool:
            workers = [pool.submit(run_worker, waiting, save) for _ in range(count)]
        for worker in workers:
            worker.result()
    names = [failure.name for suspect in suspects for failure in suspect.failures]
    if missing := [name for name in names if name not in results]:
        raise Failed(
            f"the real servers gave no result for: {', '.join(missing)}. Read the error above, and"
            " run the command again with --reuse."
        )
    return {name: results[name] for name in names}


if __name__ == "__main__":
    serve_groups(sys.argv[1])
