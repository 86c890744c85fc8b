"""Planted bug: if all brokers are failing, the selection writes the least bad broker into the
shared queue list.

apache/rocketmq #7779: clients 4.0.0 to 4.9.7 and 5.0.0 to 5.1.3. Until the route changes, the list
has duplicates and lacks other queues.
"""
import good_port  # noqa: F401
from adapter import main
from port import Port

correct = Port.choose


def choose(port, info, tried, excluded):
    choice = correct(port, info, tried, excluded)
    if choice is not None and all(port.table.item(broker).failing() for broker in info.owners):
        best = min(info.owners, key=lambda broker: port.table.item(broker).cost)
        position = info.turn[choice.place]
        info.queues[position], info.owners[position] = (best, info.queues[position][1]), best
    return choice


Port.choose = choose

if __name__ == "__main__":
    main()
