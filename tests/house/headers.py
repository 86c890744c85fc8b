"""Every header compiles alone. The headers of core/rule and core/java also compile without a standard library, exceptions and type information.

If a .cpp file includes its own header first, the build already checks this header. Headers of tests and of examples are left
out, because they may need macros or folders that CMake defines.

The producer's header is cheap for users: it brings at most 46 % as much code as <boost/asio.hpp>.
"""
import concurrent.futures
import os
import subprocess

import arrows
import tree

FLAGS = ["-std=c++20", "-fsyntax-only", "-Wall", "-Wextra", "-Werror", "-x", "c++", "-Isrc", "-I."]
PRODUCER, MOST = "src/net/producer.h", 0.46
BARE = ["-ffreestanding", "-fno-exceptions", "-fno-rtti"]


def compile_alone(root, compiler, header):
    flags = FLAGS + (BARE if arrows.INNERMOST.fullmatch(header) else [])
    # Included from an empty unit: `#pragma once` in a main file is a warning.
    unit = f'#include "{header}"\n'
    done = subprocess.run([compiler, *flags, "-"], input=unit, cwd=root, capture_output=True, text=True, check=False)
    return [] if done.returncode == 0 else [f"{header} does not compile alone:\n{done.stderr}"]


def code_of(root, compiler, include):
    """How many bytes a file has after the preprocessor if it only has this include."""
    unit = f"#include {include}\n"
    return len(subprocess.run([compiler, "-std=c++20", "-E", "-P", "-x", "c++", "-Isrc", "-"], input=unit, cwd=root, capture_output=True, text=True, check=True).stdout)


def check_price(root, compiler):
    price = code_of(root, compiler, '"net/producer.h"') / code_of(root, compiler, "<boost/asio.hpp>")
    return [f"{PRODUCER}: brings {price:.0%} as much code as <boost/asio.hpp>; declare classes instead of including their headers"] if price > MOST else []


def built_alone(root, header):
    """Whether its own .cpp includes it first."""
    own = os.path.join(root, os.path.splitext(header)[0] + ".cpp")
    if not os.path.isfile(own):
        return False
    first = arrows.INCLUDE.search(tree.text(root, own))
    return first is not None and os.path.basename(first.group(1) or "") == os.path.basename(header)


def check(root, compiler):
    headers = [f for f in tree.sources(root) if f.endswith(".h") and not f.startswith(("tests/", "examples/"))]
    headers = [h for h in headers if arrows.INNERMOST.fullmatch(h) or not built_alone(root, h)]
    print(f"{len(headers)} headers are compiled")
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = pool.map(lambda header: compile_alone(root, compiler, header), headers)
    return [complaint for result in results for complaint in result] + check_price(root, compiler)


if __name__ == "__main__":
    tree.main("headers", check, __doc__, ("compiler", os.environ.get("CXX", "c++")))
