"""Planted bug: a broker is available only if it is also marked reachable.

apache/rocketmq #7812 (5.1.4). With the detector off, only a send to the broker could mark it reachable again, but the broker gets no
sends any more. One failure excludes it permanently.
"""
import good_port  # noqa: F401
from adapter import main
from fault_table import UNREACHABLE, FaultItem, FaultTable

correct = FaultTable.health


def health(table, broker, now):
    return correct(table, broker, now) if table.items.get(broker, FaultItem()).reachable else UNREACHABLE


FaultTable.health = health

if __name__ == "__main__":
    main()
