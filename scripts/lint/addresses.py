"""Every broker address in a file of test cases is in 127.0.0.0/8: a real client connects to the
addresses that it gets.
"""
import re

import tree

ADDRESSES = re.compile(r'"brokerAddrs":\s*\{([^{}]*)\}')
VALUE = re.compile(r':\s*"([^"]*)"')
LOCAL = re.compile(r"127(\.\d{1,3}){3}:\d+")


def check(root):
    complaints, seen = [], 0
    for file in (f for f in tree.files(root) if f.endswith(".json")):
        found = [
            value
            for members in ADDRESSES.findall(tree.text(root, file) or "")
            for value in VALUE.findall(members)
        ]
        seen += len(found)
        complaints += [
            f"{file}: the broker address {address} is not in 127.0.0.0/8"
            for address in sorted(set(found))
            if not LOCAL.fullmatch(address)
        ]
    print(f"{seen} broker addresses")
    return complaints
