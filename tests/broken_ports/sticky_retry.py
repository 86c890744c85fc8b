"""Planted bug: a retry always goes to the broker that has just failed, because the comparison with
the last broker is inverted.

apache/rocketmq #1576 (also #2046, #2358): clients 4.0.0 to 4.7.1 with the latency switch on.
"""
import good_port  # noqa: F401
from adapter import main
from port import Port

correct = Port.choose


def choose(port, info, tried, excluded):
    if tried and tried[-1] in info.owners and tried[-1] not in excluded:
        excluded = set(info.owners) - {tried[-1]}
    return correct(port, info, tried, excluded)


Port.choose = choose

if __name__ == "__main__":
    main()
