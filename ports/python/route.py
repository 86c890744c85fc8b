"""Turns route data into publish info: the list of message queues that a producer chooses from.
Spec: spec/route.md (QL)."""
from dataclasses import dataclass, field
from functools import cached_property
from typing import Optional

import java
from members import Fault
from selection import turn_of

MAX_QUEUES = 65536
STATIC_BROKER_PREFIX = "__syslo__"
GLOBAL_SCOPE = "__global__"


@dataclass
class PublishInfo:
    """The message queues of a topic, and the cursor that all sends of the topic share. [ST-13]"""

    queues: list = field(default_factory=list)
    owners: list = field(default_factory=list)  # the broker that has each queue
    order: bool = False
    # the place in the turn where the next selection starts; None: at random
    cursor: Optional[int] = None

    @cached_property
    def turn(self):
        return turn_of(self.owners)

    def broker_at(self, place):
        return self.owners[self.turn[place]]

    def owner(self, queue):
        """The broker that has a queue. [QL-16]"""
        return self.owners[self.queues.index(queue)] if queue in self.queues else queue[0]


class QueueList(list):
    def add(self, broker, count, part):
        if count > MAX_QUEUES - len(self):
            raise Fault("too_many_queues", part)
        self.extend((broker, i) for i in range(count))

    def brokers(self):
        return [broker for broker, _ in self]


def publish_info(route):
    """Raises a Fault that names the bad part if the route data is bad."""
    if route.order_topic_conf:
        return ordered_queues(route.order_topic_conf)
    if route.order_topic_conf is None and route.topic_queue_mapping:
        return static_queues(route.topic_queue_mapping)
    return writable_queues(route)


def ordered_queues(conf):
    """The queues of an order configuration, `broker:count;broker:count`, in its order. Permissions
    and masters are ignored."""
    queues, bad = QueueList(), []
    for i, entry in enumerate(java.split(conf, ";")):
        part = "orderTopicConf[%d]" % i
        try:
            broker, count = order_entry(entry, part)
        except Fault as fault:
            bad.append(fault)  # [QL-15]: a client also reports them to its user
        else:
            queues.add(broker, count, part)
    if bad and not queues:
        raise bad[0]
    return PublishInfo(queues, queues.brokers(), order=True)


def order_entry(entry, part):
    """(broker, number of queues)."""
    fields = java.split(entry, ":")
    if len(fields) < 2 or not fields[0] or set(fields[0]) & set(" \t\r\n"):
        raise Fault("bad_route", part)
    try:
        return fields[0], java.parse_int(fields[1])
    except ValueError as error:
        raise Fault("bad_route", part) from error


def static_queues(mapping):
    """The queues of a static topic: per scope one mock broker with the queues 0 to total - 1.
    Sorted by queue id, then by scope."""
    queues, owners = QueueList(), {}
    for scope, (total, widest, owner) in static_scopes(mapping).items():
        mock = STATIC_BROKER_PREFIX + (scope[2:] if scope == GLOBAL_SCOPE else scope)
        queues.add(mock, total, "topicQueueMappingByBroker.%s.totalQueues" % widest)
        owners.update({(mock, queue_id): part.bname for queue_id, part in owner.items()})
    queues.sort(key=lambda queue: queue[1])
    return PublishInfo(queues, [owners.get(queue, queue[0]) for queue in queues])


def static_scopes(mapping):
    """{scope: (largest number of queues, the broker whose mapping has it, {queue id: the mapping
    that owns it})}, sorted by scope."""
    scopes = {}
    for broker, part in sorted(mapping.items()):
        check_present(
            "topicQueueMappingByBroker.%s." % broker,
            scope=part.scope,
            currIdMap=part.curr_id_map,
            bname=part.bname,
        )
        scopes.setdefault(part.scope, []).append((broker, part))
    return {scope: read_scope(parts) for scope, parts in sorted(scopes.items())}


def read_scope(parts):
    """Each queue id belongs to the mapping with the highest epoch that has the id."""
    total, widest, owner = 0, None, {}
    for broker, part in parts:
        if part.epoch >= -1 and part.total_queues > total:
            total, widest = part.total_queues, broker
        for queue_id in part.curr_id_map:
            if queue_id not in owner or owner[queue_id].epoch <= part.epoch:
                owner[queue_id] = part
    return total, widest, owner


def writable_queues(route):
    """The queues of each broker that is writable and has a master, sorted by broker name."""
    check_names(route)
    queues = QueueList()
    for i, data in sorted(
        enumerate(route.queue_datas), key=lambda pair: java.utf16(pair[1].broker_name)
    ):
        if data.writable and has_master(route.broker_datas, data.broker_name):
            queues.add(data.broker_name, data.write_queue_nums, "queueDatas[%d].writeQueueNums" % i)
    return PublishInfo(queues, queues.brokers())


def has_master(broker_datas, name):
    """Whether the first broker data with this name has a master. A master without an address
    counts."""
    return next(
        (0 in data.broker_addrs for data in broker_datas if data.broker_name == name), False
    )


def check_names(route):
    """The broker data may be bad if no queue is writable, because the queue list does not need it
    then."""
    check_present("", queueDatas=route.queue_datas)
    for i, data in enumerate(route.queue_datas):
        check_present("queueDatas[%d]." % i, brokerName=data.broker_name)
    if any(data.writable for data in route.queue_datas):
        check_present("", brokerDatas=route.broker_datas)
        for i, data in enumerate(route.broker_datas):
            check_present(
                "brokerDatas[%d]." % i, brokerName=data.broker_name, brokerAddrs=data.broker_addrs
            )


def check_present(path, **members):
    for name, value in members.items():
        if value is None:
            raise Fault("bad_route", path + name)
