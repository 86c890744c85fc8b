"""Runs a correct adapter for another adapter that changes its requests or its answers."""
import json
import os
import subprocess
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
STRICT = os.path.join(HERE, "..", "..", "..", "ports", "python", "adapter.py")
JAVA = os.path.join(HERE, "java_release.py")


def serve(changes, result):
    """`changes` replaces members of hello. `result(run, hello, case)` answers a case; `run(case)` gives the correct result."""
    greeting = json.loads(sys.stdin.readline())
    program = STRICT if greeting["hello"].get("profile", "strict") == "strict" else JAVA
    with subprocess.Popen([sys.executable, "-B", program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as correct:
        def ask(request):
            print(json.dumps(request), file=correct.stdin, flush=True)
            return json.loads(correct.stdout.readline())

        def run(case):
            return ask({"batch": [case]})["batch"][0]

        hello = {**ask(greeting)["hello"], **changes}
        print(json.dumps({"hello": hello}), flush=True)
        for line in sys.stdin:
            print(json.dumps({"batch": [result(run, hello, case) for case in json.loads(line)["batch"]]}), flush=True)
