"""Runs a correct adapter that declares only some events. Any other event is an error.

    declares.py ADAPTER CHANGES

CHANGES is a JSON object that replaces members of hello.
"""
import json
import subprocess
import sys

with subprocess.Popen(
    sys.argv[1], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
) as correct:

    def ask(line):
        print(line, end="", file=correct.stdin, flush=True)
        return json.loads(correct.stdout.readline())

    hello = ask(sys.stdin.readline())["hello"] | json.loads(sys.argv[2])
    print(json.dumps({"hello": hello}), flush=True)
    for request in sys.stdin:
        [case] = json.loads(request)["batch"]
        declared = all(event["do"] in hello["events"] for event in case["events"])
        answer = ask(request) if declared else {"batch": [{"error": "an undeclared event"}]}
        print(json.dumps(answer), flush=True)
