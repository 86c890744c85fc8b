"""Planted bug: if no broker is available, the selection writes the least bad broker into the shared queue list.

apache/rocketmq #7779: clients 4.0.0 to 4.9.7 and 5.0.0 to 5.1.3. Until the route changes, the list has duplicates and lacks other queues.
"""
import good_port  # noqa: F401
from adapter import main
from fault_table import AVAILABLE
from port import Port

correct = Port.position


def position(port, info, tried, refused):
    chosen = correct(port, info, tried, refused)
    if chosen is not None and all(port.table.health(broker, port.now) != AVAILABLE for broker in info.owners):
        best = min(info.owners, key=lambda broker: port.table.items[broker].isolated_until)
        info.queues[chosen], info.owners[chosen] = (best, info.queues[chosen][1]), best
    return chosen


Port.position = position

if __name__ == "__main__":
    main()
