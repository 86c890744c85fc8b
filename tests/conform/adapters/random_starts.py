"""A correct adapter, but its cursors start at random, as those of a Java client do, and hello says
so.

    random_starts.py [skips | repeats]

With `skips` every third selection leaves out a queue, with `repeats` it takes the queue of the one
before.
"""
import random
import sys

import wrapped

# how often every third selection is executed
COPIES = {"skips": 2, "repeats": 0}.get("".join(sys.argv[1:]), 1)
STARTS = random.Random(1)


def result(run, _, case):
    events = [
        {
            "do": "entropy",
            "random_numbers": [
                STARTS.randrange(-(2**31), 2**31) for _ in range(4 * len(case["events"]))
            ],
        }
    ]
    answered_by, selections = [], []  # positions in `events`
    for event in case["events"]:
        selects = event["do"] == "select"
        copies = COPIES if selects and len(selections) % 3 == 2 else 1
        events += [event] * copies
        answered_by.append(len(events) - 1 if copies else selections[-1])
        if selects:
            selections.append(answered_by[-1])
    outcomes = run({**case, "events": events})["outcomes"]
    return {"outcomes": [outcomes[position] for position in answered_by]}


wrapped.serve({"cursor": "random"}, result)
