"""The queue of a sharding key, as Java's SelectMessageQueueByHash chooses it."""

import struct


def position_of_key(key, queues):
    value = 0  # Java's String.hashCode
    for (unit,) in struct.iter_unpack(">H", key.encode("utf-16-be")):
        value = (31 * value + unit) % 2**32
    signed = value - 2**32 if value >= 2**31 else value
    return abs(signed) % queues
