"""Checks which folder includes which.

core <- protocol <- producer, and the tools use these three. The model includes only the vocabulary
of the core. Nothing under src or tools includes the model.
"""
import os
import re

import tree

INCLUDE = re.compile(r'^\s*#\s*include\s+(?:"([^"]+)"|<([^>]+)>)', re.MULTILINE)

# The headers of src/core that need no standard library. They include <cstdint>, <cstddef> and each
# other.
INNERMOST = re.compile(
    r"src/core/(?:classic|modern|java_common|endings|strict/\w+|releases/\w+)\.h"
)
INNERMOST_STANDARD = {"cstdint", "cstddef"}

# What the Java releases share with the rule. So the rest of the rule can change without a change in
# src/core/releases.
JAVA_MAY_READ = re.compile(
    r"src/core/strict/(?:types|terms|codes|send_events|validate|validation_choices)\.h"
)

# What the model may read of the core: the vocabulary and the rows, never the rule.
MODEL_MAY_READ = re.compile(
    r"src/core/(?:event|declarations|endings|rule|strict/types|strict/terms|\w+/"
    r"(?:\w+_)?choices)\.h"
)

# Folder -> (folders of ours, libraries) that it may include, the C++ standard library aside. No
# entry: anything.
LIBRARY = ("src/core", "src/protocol", "src/producer")
ALLOWED = {
    "src/core": (LIBRARY[:1], ()),
    "src/fault_strategy": (("src/core", "src/fault_strategy"), ()),
    "src/protocol": (LIBRARY[:2], ("boost/", "zlib.h")),
    "src/producer": (
        LIBRARY,
        (
            "boost/",
            "ifaddrs.h",
            "linux/sockios.h",
            "netinet/in.h",
            "openssl/",
            "pthread.h",
            "sys/ioctl.h",
            "unistd.h",
        ),
    ),
    "tools/support": (
        (*LIBRARY[:2], "tools/support"),
        ("boost/", "fcntl.h", "pugixml.hpp", "sys/", "unistd.h"),
    ),
    "tools/test_cluster": ((*LIBRARY, "tools/test_cluster"), ("boost/",)),
    "tools/conform": (
        (*LIBRARY[:2], "tools/support", "tools/conform"),
        ("boost/", "fcntl.h", "unistd.h"),
    ),
    "tools/check": (
        (*LIBRARY, "tools/support", "tools/test_cluster", "tools/check"),
        (
            "boost/",
            "linux/filter.h",
            "nghttp2/",
            "openssl/",
            "protozero/",
            "pugixml.hpp",
            "sys/resource.h",
        ),
    ),
    "tools/simulator": ((*LIBRARY[:2], "tools/support", "tools/simulator"), ("boost/json/",)),
    "tools/cli": ((*LIBRARY, "tools"), ("boost/", "CLI/")),
    "model": (("model", "src/core"), ()),
}


def is_standard(name):
    return re.fullmatch(r"[a-z_0-9]+", name) is not None


def locate(root, includer, name):
    """The project file that a quoted include means, or None."""
    for base in (os.path.dirname(includer), "src", "tools", "."):
        path = os.path.normpath(os.path.join(base, name))
        if os.path.isfile(os.path.join(root, path)):
            return path
    return None


def rule_of(file):
    return next((rule for folder, rule in ALLOWED.items() if file.startswith(folder + "/")), None)


def check_system(file, name):
    rule = rule_of(file)
    if INNERMOST.fullmatch(file):
        return (
            [] if name in INNERMOST_STANDARD else [f"{file}: an innermost header includes <{name}>"]
        )
    if rule is None or is_standard(name) or name.startswith(rule[1]):
        return []
    return [f"{file}: may not include <{name}>"]


def check_own(root, file, name):
    target = locate(root, file, name)
    if target is None:
        return [f'{file}: includes "{name}", which is not in the project']
    rule = rule_of(file)
    if file.startswith("src/core/strict/") and not target.startswith(
        ("src/core/strict/", "src/core/common/endings.h")
    ):
        return [f"{file}: the rule may not include {target}"]
    is_read_by_java = file.startswith("src/core/releases/") or JAVA_MAY_READ.fullmatch(file)
    if (
        is_read_by_java
        and target.startswith("src/core/strict/")
        and not JAVA_MAY_READ.fullmatch(target)
    ):
        return [
            f"{file}: the Java releases may not depend on {target}; give src/core/releases a type"
            " of its own"
        ]
    if INNERMOST.fullmatch(file) and not INNERMOST.fullmatch(target):
        return [f"{file}: an innermost header includes {target}"]
    # A folder may have a header of its own name beside it.
    if rule is not None and not target.startswith(tuple(f + e for f in rule[0] for e in "/.")):
        return [f"{file}: may not include {target}"]
    if (
        file.startswith("model/")
        and target.startswith("src/")
        and not MODEL_MAY_READ.fullmatch(target)
    ):
        return [f"{file}: the model may not read {target}"]
    return []


def check_vocabulary(root, file):
    """What the model reads must not lead to the rule by a detour."""
    return [
        f"{file}: the model reads it, so it may not include {target}"
        for name, _ in INCLUDE.findall(tree.text(root, file))
        if name
        for target in [locate(root, file, name)]
        if target and not MODEL_MAY_READ.fullmatch(target)
    ]


def check(root):
    complaints = []
    for file in tree.sources(root):
        for own, system in INCLUDE.findall(tree.text(root, file)):
            complaints += check_own(root, file, own) if own else check_system(file, system)
        if MODEL_MAY_READ.fullmatch(file):
            complaints += check_vocabulary(root, file)
    return complaints
