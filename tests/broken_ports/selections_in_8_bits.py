"""Planted bug: a fault item keeps the producer's count of selections in eight bits."""
import good_port  # noqa: F401
from adapter import main
from fault_table import FaultTable

correct = FaultTable.start


def start(table, broker, at):
    correct(table, broker, at)
    table.items[broker].selections %= 256


FaultTable.start = start

if __name__ == "__main__":
    main()
