"""Planted bug: the port keeps the time in a signed integer of 32 bits, so a Unix time in ms wraps."""
import good_port  # noqa: F401
from adapter import main
from port import Port


def wrapped(time):
    return (time + 2**31) % 2**32 - 2**31


Port.now = property(lambda port: port.clock, lambda port, now: setattr(port, "clock", wrapped(now)))

if __name__ == "__main__":
    main()
