"""Runs a correct adapter for another adapter that changes its requests or its answers."""
import json
import os
import subprocess
import sys

CORE = os.path.join(os.path.dirname(os.environ["SIDESTEP"]), "core_adapter")


def serve(changes, result):
    """`changes` replaces members of hello. `result(run, hello, case)` answers a case; `run(case)`
    gives the correct result."""
    greeting = json.loads(sys.stdin.readline())
    with subprocess.Popen(
        [CORE], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as correct:

        def ask(request):
            print(json.dumps(request), file=correct.stdin, flush=True)
            return json.loads(correct.stdout.readline())

        def run(case):
            return ask({"batch": [case]})["batch"][0]

        hello = {**ask(greeting)["hello"], **changes}
        print(json.dumps({"hello": hello}), flush=True)
        for line in sys.stdin:
            print(
                json.dumps(
                    {"batch": [result(run, hello, case) for case in json.loads(line)["batch"]]}
                ),
                flush=True,
            )
