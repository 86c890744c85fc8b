"""Builds the libraries and some of their users with old and new compilers and releases of Boost.

Compilers and libraries come from conda-forge, and from bare roots of Debian. With --write, the
results replace the table of docs/building.md.
"""

import argparse
import collections
import glob
import os
import re
import shutil
import subprocess
import sys

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "../.."))
WORK = os.path.join(ROOT, "build/compilers")
PAGE = os.path.join(ROOT, "docs/building.md")
TABLE = re.compile(r"(?<=\n)\| compiler \| Boost \|\n\|---\|---\|\n(?:\|.*\n)*")
# to build the library and the programs
NEEDED = ("CMakeLists.txt", "scripts/cmake", "src", "client", "examples/core", "tests/consumer")

COMPILERS = [("GCC", version) for version in ("11", "12", "13", "14")] + [
    ("Clang", version) for version in ("14", "16", "17", "18", "19")
]
BOOST = [f"1.{minor}" for minor in range(81, 92) if minor != 87]  # conda-forge has no 1.87
# Each compiler with an old and a new release of Boost. Together they have all releases.
OLDER_COMBINATIONS = [
    (*compiler, boost)
    for i, compiler in enumerate(COMPILERS)
    for boost in (BOOST[i % 5], BOOST[-1 - i % 5])
]
# The newest compilers and the newest Boost that conda-forge had in January 2027.
NEWEST_COMBINATIONS = [("GCC", "16", "1.91"), ("Clang", "23", "1.91")]
# By name: the release of Debian, its Boost, and the package and the command of the compiler.
# conda-forge has no Clang 15.
DEBIAN = {
    "Clang 15": ("bookworm", "1.81", "clang-15", "clang++-15"),
    "Debian 12": ("bookworm", "1.81", "g++", "g++"),
    "Debian 13": ("trixie", "1.83", "g++", "g++"),
}


def run(log, *command, **options):
    return (
        subprocess.run(
            command,
            stdout=log,
            stderr=subprocess.STDOUT,
            stdin=subprocess.DEVNULL,
            check=False,
            **options,
        ).returncode
        == 0
    )


def from_conda(log, folder, compiler, version, boost):
    """Installs the compiler and the libraries. Returns whether that worked. They get two folders,
    because a new Clang and an old Boost need different releases of ICU."""
    packages = {
        "libraries": [
            "zlib",
            "openssl",
            f"{'boost-cpp' if int(boost[2:]) < 82 else 'libboost-devel'}={boost}",
        ],
        "compiler": (
            [f"gxx_linux-64={version}"]
            if compiler == "GCC"
            else [f"clangxx={version}", "gxx_linux-64=12"]
        ),
    }
    return all(
        run(
            log, "micromamba", "create", "-y", "-p", f"{folder}/{part}", "-c", "conda-forge", *names
        )
        for part, names in packages.items()
    )


def compiler_options(folder, compiler):
    """GCC finds its standard library itself. Clang uses the one of GCC, and must be told where it
    is."""
    if compiler == "GCC":
        return [f"-DCMAKE_CXX_COMPILER={folder}/bin/x86_64-conda-linux-gnu-g++"]
    headers = glob.glob(f"{folder}/lib/gcc/*/*/include/c++")[0]
    return [
        f"-DCMAKE_CXX_COMPILER={folder}/bin/clang++",
        (
            f"-DCMAKE_CXX_FLAGS=--sysroot={folder}/x86_64-conda-linux-gnu/sysroot -stdlib++-isystem"
            f" {headers} -stdlib++-isystem {headers}/x86_64-conda-linux-gnu"
        ),
    ]


def build_here(log, folder, compiler):
    """Builds client/tests/consumer with the compiler and the libraries of this folder, and runs
    it."""
    build = os.path.join(folder, "sidestep")
    libraries = os.path.join(folder, "libraries/lib")
    return (
        run(
            log,
            *"cmake -G Ninja -S".split(),
            f"{ROOT}/client/tests/consumer",
            "-B",
            build,
            f"-DSIDESTEP_SOURCE={ROOT}",
            "-DWITH_REFERENCE=ON",
            *compiler_options(f"{folder}/compiler", compiler),
            f"-DCMAKE_PREFIX_PATH={folder}/libraries",
            "-DCMAKE_FIND_USE_CMAKE_SYSTEM_PATH=OFF",
            "-DCMAKE_UNITY_BUILD=ON",
            (
                f"-DCMAKE_EXE_LINKER_FLAGS=-L{libraries} -Wl,-rpath,{libraries} -Wl,"
                f"-rpath-link,{libraries}"
            ),
        )
        and run(log, "cmake", "--build", build)
        and run(log, os.path.join(build, "reference/consumer"))
        and run(log, os.path.join(build, "client_consumer"))
    )


def try_conda(compiler, version, boost):
    folder = os.path.join(WORK, f"{compiler}-{version}-boost-{boost}")
    shutil.rmtree(folder, ignore_errors=True)
    with open(folder + ".log", "w", encoding="utf-8") as log:
        built = from_conda(log, folder, compiler, version, boost) and build_here(
            log, folder, compiler
        )
    if built:
        shutil.rmtree(folder)  # each has more than 1 GB
    return built


def try_debian(release, boost, package, compiler):
    """Does the same in a bare root of this release of Debian, with a compiler of the release. Needs
    root and mmdebstrap."""
    root = os.path.join(WORK, f"{release}-{package}")
    packages = (
        f"cmake,{package},ninja-build,libboost{boost}-dev,libboost-json{boost}-dev,"
        "libssl-dev,zlib1g-dev"
    )
    uri = subprocess.run(
        [
            *"apt-get indextargets --format $(REPO_URI)".split(),
            "Created-By: Packages",
            "Component: main",
        ],
        capture_output=True,
        text=True,
        check=True,
    ).stdout.split()[0]
    shutil.rmtree(root, ignore_errors=True)
    with open(root + ".log", "w", encoding="utf-8") as log:
        if not run(
            log, "mmdebstrap", "--variant=essential", f"--include={packages}", release, root, uri
        ):
            return False
        for name in NEEDED:
            copy = shutil.copytree if os.path.isdir(os.path.join(ROOT, name)) else shutil.copy
            os.makedirs(os.path.dirname(f"{root}/sidestep/{name}"), exist_ok=True)
            copy(os.path.join(ROOT, name), f"{root}/sidestep/{name}")
        return run(
            log,
            "chroot",
            root,
            "sh",
            "-ec",
            (
                "cmake -G Ninja -S /sidestep/client/tests/consumer -B /build"
                " -DSIDESTEP_SOURCE=/sidestep -DWITH_REFERENCE=ON"
                f" -DCMAKE_CXX_COMPILER={compiler} -DCMAKE_UNITY_BUILD=ON && cmake --build /build"
                " && /build/reference/consumer && /build/client_consumer"
            ),
        )


def table(passed):
    """One line for each compiler, with the releases of Boost that it was tried with."""
    lines = collections.defaultdict(list)
    for name, boost in passed:
        lines[name].append(boost)
    return "| compiler | Boost |\n|---|---|\n" + "".join(
        f"| {name} | {', '.join(boosts)} |\n" for name, boosts in sorted(lines.items())
    )


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument(
        "only",
        nargs="*",
        metavar="NAME",
        help=(
            "only the combinations whose name contains one of these texts, such as 'GCC 12, Boost"
            " 1.84'"
        ),
    )
    parser.add_argument(
        "--write",
        action="store_true",
        help="write the table of docs/building.md; needs all combinations",
    )
    args = parser.parse_args()
    if args.write and args.only:
        parser.error("--write needs all combinations")
    if shutil.which("micromamba") is None:
        sys.exit(
            "compilers.py: micromamba is missing, which installs the compilers: see"
            " https://mamba.readthedocs.io"
        )
    os.makedirs(WORK, exist_ok=True)
    trials = [
        (f"{compiler} {version}", boost, lambda c=compiler, v=version, b=boost: try_conda(c, v, b))
        for compiler, version, boost in OLDER_COMBINATIONS + NEWEST_COMBINATIONS
    ]
    trials += [(name, how[1], lambda h=how: try_debian(*h)) for name, how in DEBIAN.items()]
    passed = []
    failed = 0
    for name, boost, works in trials:
        title = f"{name}, Boost {boost}"
        if args.only and not any(text in title for text in args.only):
            continue
        built = works()
        print(f"{title}: {'works' if built else f'FAILED, see the log in {WORK}'}", flush=True)
        passed += [(name, boost)] if built else []
        failed += not built
    if args.write and not failed:
        with open(PAGE, encoding="utf-8") as page:
            text = page.read()
        with open(PAGE, "w", encoding="utf-8") as page:
            page.write(TABLE.sub(lambda _: table(passed), text))
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
