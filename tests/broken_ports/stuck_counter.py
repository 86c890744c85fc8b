"""Planted bug: the counter uses abs() to remove the sign, but abs() of the smallest int32 is still
negative.

apache/rocketmq #2783 (4.8.0; #4349 is related). After 2^31 - 1 the counter alternates between the
smallest and the largest int32, so the thread uses only two places of the turn from then on.
"""
import good_port  # noqa: F401
import selection
from adapter import main
from members import INT32

SMALLEST, LARGEST = INT32
NEXT = {LARGEST - 1: LARGEST, LARGEST: SMALLEST, SMALLEST: LARGEST}  # abs(counter + 1) in int32
correct = selection.use


def use(info, table, place):
    counter = info.cursor
    queue = correct(info, table, place)
    info.cursor = NEXT.get(counter, info.cursor)
    return queue


selection.use = use

if __name__ == "__main__":
    main()
