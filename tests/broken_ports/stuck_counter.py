"""Planted bug: the counter uses abs() to remove the sign, but abs() of the smallest int32 is still negative.

apache/rocketmq #2783 (4.8.0; #4349 is related). After 2^31 - 1 the counter alternates between the smallest and the largest int32, so the
thread uses only two positions of the list from then on.
"""
import good_port  # noqa: F401
from adapter import main
from members import INT32
from port import Port

SMALLEST, LARGEST = INT32
NEXT = {LARGEST - 1: LARGEST, LARGEST: SMALLEST, SMALLEST: LARGEST}  # abs(counter + 1) in int32
correct = Port.position


def position(port, info, tried, refused):
    counter = info.cursor
    chosen = correct(port, info, tried, refused)
    if chosen is not None and counter in NEXT:
        info.cursor = NEXT[counter]
    return chosen


Port.position = position

if __name__ == "__main__":
    main()
