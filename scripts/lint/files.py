"""Checks whether each source is built, and that no file names a particular machine.

- A CMakeLists.txt of the folder or above lists each .cpp file. Some file includes each .h file.
- No file has a path of a particular machine, or a host that serves packages.
- The lines of shell, CMake and Coq files, which have no formatter, fit 100 columns.
"""

import os
import re

from . import tree

BUILT = tuple("src/ spec/ model/ tests/ proptests/ fuzz/ bench/ tools/ scripts/ client/".split())

FOREIGN = {
    "a path of a particular machine": re.compile(
        r"(?<![\w./$}~-])/(?:work|root|home|Users|mnt|media)/"
    ),
    "a host that serves packages": re.compile(
        r"https?://[^/\s]*"
        r"(?:maven|pypi|npm|crates|golang|registry|mirror|artifactory|nexus)[^/\s]*(?!\S*"
        r"(?:/POM/|/xsd/))"
        r"|\b(?:repo\d?|registry|proxy|mirrors?|deb|index|packages)\.[a-z0-9-]+\."
        r"(?:org|com|io|net)\b"
    ),
}
WITHOUT_FORMATTER = re.compile(r"dev|\.ci/run|.*(?:\.sh|\.v|\.cmake|\.cmake\.in|CMakeLists\.txt)")
UPWARDS = re.compile(r"(?:\.\./)+[\w./-]*\w\.md\b")
POM_NAMES = re.compile(r"https?://maven\.apache\.org/(?:POM|xsd)\S*")


def check_foreign(file, content):
    content = POM_NAMES.sub("", content)
    complaints = [
        f"{file}:{number}: {what}: {line.strip()[:80]}"
        for number, line in enumerate(content.splitlines(), 1)
        for what, pattern in FOREIGN.items()
        if pattern.search(line)
    ]
    outside = [
        path
        for path in UPWARDS.findall(content)
        if os.path.normpath(os.path.join(os.path.dirname(file), path)).startswith("..")
    ]
    return complaints + [f"{file}: a path outside the repository: {path}" for path in outside]


def check_width(file, content):
    lines = enumerate(content.splitlines(), 1)
    return [f"{file}:{number}: over 100 columns" for number, line in lines if len(line) > 100]


def lists_above(root, file):
    """The CMakeLists.txt of the file's folder and of every folder above it, with the file's name as
    seen from there."""
    folder = os.path.dirname(file)
    while True:
        path = os.path.join(root, folder, "CMakeLists.txt")
        if os.path.isfile(path):
            with open(path, encoding="utf-8") as stream:
                yield stream.read(), os.path.relpath(file, folder or ".")
        if not folder:
            return
        folder = os.path.dirname(folder)


def is_listed(root, file):
    for content, name in lists_above(root, file):
        stem = re.escape(os.path.splitext(name)[0])
        # a list may name the source, or loop over stems
        if re.search(rf"(?<![\w/.-]){stem}(\.cpp)?(?![\w.-])", content):
            return True
    return False


def check_orphans(root, sources):
    included = set()
    for file in sources:
        included |= {
            os.path.basename(name)
            for name in re.findall(r'#\s*include\s+["<]([^">]+)[">]', tree.text(root, file))
        }
    complaints = []
    # scripts/site/site.sh builds the stepper.
    for file in (f for f in sources if f.startswith(BUILT) and "/playground/" not in f):
        if file.endswith(".cpp") and not is_listed(root, file):
            complaints.append(f"{file}: in no CMakeLists.txt")
        if file.endswith(".h") and os.path.basename(file) not in included:
            complaints.append(f"{file}: included by no file")
    return complaints


def check(root):
    complaints = []
    for file in tree.files(root):
        content = tree.text(root, file)
        if content is not None:
            complaints += check_foreign(file, content)
        if WITHOUT_FORMATTER.fullmatch(file):
            complaints += check_width(file, content)
    return complaints + check_orphans(root, tree.sources(root))
