"""Planted bug: every fast answer ends an isolation, even if its request was sent before the broker was blamed.

Java up to 5.1.3: each update replaced the previous one. A late success removed the isolation that an error had just set.
"""
import good_port  # noqa: F401
from adapter import main
from fault_table import FaultTable

FaultTable.is_old = lambda table, item, sent: False

if __name__ == "__main__":
    main()
