"""Measures how many sends of the Java client fail, with and without its detector, while one of three
real brokers is unresponsive. docs/java-advice.md has the results; `./dev bench --detector` runs it.
"""
import pathlib
import subprocess
import sys
import tempfile
import time

EXTERNAL = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(EXTERNAL / "clients"), str(EXTERNAL / "real_servers")]
import processes
import real_cluster

CLIENT = [EXTERNAL / "jars/run.sh", "5.5.1", "Producers", real_cluster.NAME_SERVER]
# A frozen broker responds to nothing. A grey one stores nothing, but responds to probes.
STATES = ("frozen", "grey")
# s into each run. The start varies, so that the fault meets different phases of the detector.
FAULT_STARTS = (4, 5, 6)
TIMEOUT = 900  # s


def failed_sends(cluster, state, start):
    """One run. Returns the number of failed sends by producer."""
    cluster.heal(later_topics=[])
    client = processes.start(CLIENT, subprocess.PIPE, stderr=None, text=True)
    if client.stdout.readline() != "ready\n":
        sys.exit("the Java producers did not start, see above")
    time.sleep(start)
    cluster.set_state("a", state)
    return dict(line.split() for line in client.stdout)


def measure(folder):
    processes.exit_on_signal(TIMEOUT)
    cluster = real_cluster.Cluster(folder)
    for state in STATES:
        runs = [failed_sends(cluster, state, start) for start in FAULT_STARTS]
        print(f"Failed sends in each run, with one {state} broker:")
        for producer in runs[0]:
            print(f"  {producer.lower():22}", *(f"{run[producer]:>4}" for run in runs), flush=True)


def main():
    real_cluster.jars()  # before the network is out of reach
    with tempfile.TemporaryDirectory() as folder:
        return subprocess.call([*real_cluster.ISOLATED_PYTHON, __file__, folder])


if __name__ == "__main__":
    sys.exit(measure(sys.argv[1]) if sys.argv[1:] else main())
