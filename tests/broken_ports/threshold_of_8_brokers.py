"""Planted bug: the threshold reads only the first eight brokers of a topic."""
import good_port  # noqa: F401
from adapter import main
from fault_table import FaultTable

correct = FaultTable.threshold
FaultTable.threshold = lambda table, brokers, now: correct(table, sorted(brokers)[:8], now)

if __name__ == "__main__":
    main()
