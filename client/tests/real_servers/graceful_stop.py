"""Stops a broker with SIGTERM while `sidestep-client` runs. That must cost no send."""

import subprocess
import time

from tests.external.real_servers import processes

RATE = 100  # messages per second
SECONDS = 40  # a broker 5.x waits about 15 s before it stops
GO_AWAY = "broker_error 1500"


def run(sidestep, servers, topic):
    """Returns complaints. The first broker stays down."""
    broker = servers.brokers[0]
    options = f"--topic {topic} --rate {RATE} --count {RATE * SECONDS} --body x".split()
    sending = processes.start(
        [sidestep, "--name-server", servers.name_server.address, *options],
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
    # Since 5.0 a broker asks its clients to go away. Without that response the test shows little.
    if GO_AWAY not in printed and not broker.release.version.startswith("4."):
        return ['no attempt got the response "go away"']
    return []
