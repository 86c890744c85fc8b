"""Stops two real proxies in front of three brokers in turn, with SIGTERM, while producers that know
both send async messages. No send may fail [PR-73]."""

import os
import sys
import time

from tests.external.real_servers import servers as cluster
from tests.external.real_servers.admin import Admin
from tests.external.real_servers.release import Release

from .faults import MARGIN, Load
from .proxy import Proxy
from .proxy_load import PROXY_VERSION, verify

STOPS = 12
PRODUCERS = 3
BROKERS = 3
# New servers can stall for seconds on a slow machine. The sends then use up their retries on
# hedges, and have none left for a stop.
WARM_UP = 15  # s


def stop_in_turn(proxies):
    """A stop moves all producers to the other proxy, so the next one affects each of them."""
    for number in range(STOPS):
        stopped = proxies[number % len(proxies)]
        time.sleep(MARGIN)
        stopped.terminate()
        stopped.start()
        stopped.wait_started()
        print(f"interop: stop {number + 1} of {STOPS} of a proxy", file=sys.stderr, flush=True)


def run_all(run):
    """`run` is an interop.Run, which gets the complaints. Returns a paragraph of the report."""
    folder = os.path.join(run.folder, "proxy_stops")
    servers = cluster.Servers(run.release, folder, count=BROKERS)

    def proxy(name):
        home = os.path.join(folder, name)
        return Proxy(Release(PROXY_VERSION), home, servers.name_server, has_access_control=False)

    topics = [f"proxy_stops_{number}" for number in range(PRODUCERS)]
    with servers, Admin(run.release, folder, servers.name_server.address) as admin:
        servers.wait_ready(admin)
        for topic in topics:
            admin.topic(servers.brokers, topic, message_type="NORMAL")
        with proxy("first") as first, proxy("second") as second:
            both = f"{first.address};{second.address}"
            loads = [Load(run, both, topic, "quick") for topic in topics]
            time.sleep(WARM_UP)
            stop_in_turn([first, second])
            delayed = sum(verify(run, admin, load, max_copies=3) for load in loads)
    if delayed == 0:
        run.complain(run.release.version, ["the stops of the proxies have affected no send"])
    return (
        f"No async send failed in {STOPS} stops by SIGTERM of one of two proxies {PROXY_VERSION}"
        f" in front of {BROKERS} brokers. The first stop comes after {WARM_UP} s, because servers"
        " can stall after their start, and"
        " [hedges then use up the retries](reference.md#duplicates)."
    )
