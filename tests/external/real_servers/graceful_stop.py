"""Stops a broker with SIGTERM while `sidestep send` runs. That must cost no send."""
import os
import subprocess
import time

import processes

RATE = 100  # messages a second
SECONDS = 40  # a broker 5.x waits about 15 s before it stops
GO_AWAY = '"code":1500'


def run(sidestep, servers, topic, folder):
    """Returns complaints. The first broker stays down."""
    broker = servers.brokers[0]
    trace = os.path.join(folder, "graceful.trace")
    options = f"--topic {topic} --rate {RATE} --count {RATE * SECONDS} --body x".split()
    sending = processes.start(
        [
            sidestep,
            "send",
            "--name-server",
            servers.name_server.address,
            "--trace",
            trace,
            *options,
        ],
        subprocess.PIPE,
        text=True,
    )
    time.sleep(4)
    broker.terminate()
    ended_early = sending.poll() is not None
    printed = sending.communicate(timeout=2 * SECONDS)[0]
    if sending.returncode != 0:
        return [f"sends have failed:\n{printed}"]
    if ended_early:
        return ["the sends had ended before the broker stopped"]
    # Since 5.0 a broker asks its clients to go away. Without that answer the test has shown little.
    with open(trace, encoding="utf-8") as stream:
        was_asked = GO_AWAY in stream.read()
    if not was_asked and not broker.release.version.startswith("4."):
        return ['no attempt got the answer "go away"']
    return []
