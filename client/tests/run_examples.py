"""Runs the examples against the test cluster, and checks that they store all of their messages.

    python3 -m client.tests.run_examples SIDESTEP FOLDER

FOLDER has the compiled examples.
"""

import os
import re
import signal
import subprocess
import sys
import tempfile

from client.tests.real_servers import service

HERE = os.path.dirname(os.path.abspath(__file__))

QUEUE = r"stored on [ab], queue \d\n"
# its oneway send prints nothing
PRINTED = {
    "manual": QUEUE * 4 + r"stored on a, queue 0\n" + QUEUE * 4 + r"stored\n",
    "send": r"(?:[ab]/\d after 1 attempt\(s\)\n){10}",
    "await": r"stored on [ab]\n",
}
STORED = 25 + 10000 + len(service.LINES)  # the manual also sends in bulk


def check_service(program, address):
    """A failed line sets the exit code, a last line needs no newline, and promtool accepts the
    metrics and the alerts."""
    with tempfile.TemporaryDirectory() as folder:
        file = os.path.join(folder, "service.prom")
        done = subprocess.run(
            [program, address, "T", file],
            input=" no key\nlast line",
            capture_output=True,
            text=True,
            timeout=60,
        )
        if (done.returncode, done.stdout) != (1, "not stored:  no key\nstored: last line\n"):
            yield f"the service ended with code {done.returncode}: {done.stdout}{done.stderr}"
        with open(file) as metrics:
            subprocess.run(["promtool", "check", "metrics"], stdin=metrics, check=True)
    subprocess.run(["promtool", "check", "rules", f"{HERE}/../examples/alerts.yml"], check=True)


def main():
    sidestep, folder = sys.argv[1:]
    complaints = []
    with subprocess.Popen(
        [sidestep, "serve", "--topic", "T", "--brokers", "2"],
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as servers:
        try:
            address = servers.stdout.readline().strip()
            for name, printed in PRINTED.items():
                program = os.path.join(folder, name)
                done = subprocess.run(
                    [program, address, "T"], capture_output=True, text=True, timeout=60, check=False
                )
                if done.returncode != 0 or not re.fullmatch(printed, done.stdout):
                    complaints.append(
                        f"the example {name} ended with code {done.returncode} and this output:"
                        f" {done.stdout}{done.stderr}"
                    )
            complaints += check_service(os.path.join(folder, "service"), address)
            complaints += service.run(
                os.path.join(folder, "service"), address, "T", servers.send_signal
            )
        finally:
            servers.send_signal(signal.SIGINT)
        tally = servers.communicate(timeout=60)[1]
    if sum(map(int, re.findall(r"^[ab] +(\d+)$", tally, re.MULTILINE))) != STORED:
        complaints.append(f"expected {STORED} stored messages, but the servers report: {tally}")
    if complaints:
        sys.exit("\n".join(complaints))


if __name__ == "__main__":
    main()
