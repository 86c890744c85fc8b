"""The vcpkg manifest has the version of CMakeLists.txt, which vcpkg can't read from there."""
import json
import re

from . import tree

MANIFEST = "scripts/packaging/vcpkg/sidestep/vcpkg.json"


def check(root):
    version = re.search(r"project\(sidestep VERSION (\S+)", tree.text(root, "CMakeLists.txt"))[1]
    if json.loads(tree.text(root, MANIFEST))["version"] == version:
        return []
    return [f"{MANIFEST}: set the version to {version}, as in CMakeLists.txt"]
