"""Planted bug: a failing broker stays isolated after the duration of its isolation.

apache/rocketmq #7812 (5.1.4). With the detector off, only a send to the broker could mark it
reachable again, but the broker gets no sends any more. One failure excludes it permanently.
"""
import good_port  # noqa: F401
from adapter import main
from fault_table import FaultTable

correct = FaultTable.isolated


def isolated(table, broker, threshold, now):
    return correct(table, broker, threshold, now) or (
        threshold is not None and table.item(broker).failing()
    )


FaultTable.isolated = isolated

if __name__ == "__main__":
    main()
