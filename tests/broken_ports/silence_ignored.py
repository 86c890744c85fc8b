"""Planted bug: a broker is isolated only after an attempt has ended, so a broker that hangs gets
its share until the first timeout.

All Java releases update the fault table only with the result of an attempt.
"""
import dataclasses

import good_port  # noqa: F401
from adapter import main
from fault_table import FaultItem

correct = FaultItem.isolation
FaultItem.isolation = lambda item, threshold, now: correct(
    dataclasses.replace(item, silent_since=None), threshold, now
)

if __name__ == "__main__":
    main()
