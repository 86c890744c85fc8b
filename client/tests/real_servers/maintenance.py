"""Drains and restarts a real broker while a producer with `linger` sends messages with keys. The
confirmed messages of each key must be in order [PR-63], and the drain must fail none [PR-152]."""

import collections
import sys
import time

from tests.external.real_servers import compare

from .faults import MARGIN, Load

READ_ONLY = 4  # the permission of a topic
POLL = 30  # s between two route queries of the producer


def drain(broker, admin, topic):
    admin.topic([broker], topic, perm=READ_ONLY)
    time.sleep(POLL)  # the broker still stores messages, so the keys move only with the next route


def restart(broker, admin, topic):
    broker.terminate()
    time.sleep(MARGIN)  # or the broker may be back in the route before the producer's next query
    broker.start()
    broker.wait_started()
    admin.wait_registered([broker])
    admin.wait_route([broker], topic)


def order_complaints(confirmed, stored):
    """Offsets give the order within a queue. Between queues the store times do, because the brokers
    share a clock."""
    stored_at = {message["offset_id"]: message["stored_at"] for message in stored}
    by_key = collections.defaultdict(list)
    for send in sorted(confirmed, key=lambda send: send["n"]):
        by_key[send["properties"]["__SHARDINGKEY"]].append(send)
    complaints = []
    moves = 0
    for key, sends in by_key.items():
        for earlier, later in zip(sends, sends[1:]):
            if (earlier["broker"], earlier["queue"]) == (later["broker"], later["queue"]):
                is_in_order = earlier["offset"] < later["offset"]
            else:
                moves += 1
                is_in_order = stored_at[earlier["offset_id"]] <= stored_at[later["offset_id"]]
            if not is_in_order:
                complaints.append(f"key {key}: n {later['n']} is stored before n {earlier['n']}")
    return complaints if moves else ["no key has moved, so the test shows nothing"]


def run_one(run, servers, admin, operation):
    topic = f"keys_{operation.__name__}"
    admin.topic(servers.brokers, topic)
    load = Load(run, servers.name_server.address, topic, "keys")
    time.sleep(MARGIN)
    operation(servers.brokers[0], admin, topic)
    time.sleep(MARGIN)
    record = load.stop()
    for send in record:
        # A request that was open when its broker stopped cannot follow its key.
        if operation is restart and send.get("may_be_stored"):
            send["expected"] = "unknown"
    load.wait_readable(admin)
    tally = run.read(admin, topic, record, {}, max_copies=3 if operation is restart else 1)
    confirmed = [send for send in record if send.get("outcome") == "stored"]
    stored = compare.read_lines(load.path + ".stored")
    where = f"{run.release.version}, {operation.__name__} with keys"
    run.complain(where, tally.complaints or order_complaints(confirmed, stored))
    print(f"interop: {where}: {tally.failed} of {tally.sent} failed", file=sys.stderr)


def run_all(run, servers, admin):
    """`run` is an interop.Run, which gets the complaints. Returns a paragraph of the report."""
    for operation in drain, restart:
        run_one(run, servers, admin, operation)
    return (
        "With `linger`, the confirmed messages of each key stayed in order while a broker was"
        " drained and restarted. The drain failed no send."
    )
