"""The version is written in CMakeLists.txt. Maven, vcpkg and two pages can't read it from there, so
this script copies it into their files. `./dev lint --fix` runs it.
"""
import pathlib
import re

import tree

IN_MAVEN = r"<artifactId>sidestep-[\w-]+</artifactId>\s*<version>"
# The text before each copy
COPIES = {
    "docs/java.md": IN_MAVEN,
    "docs/java.zh-CN.md": IN_MAVEN,
    "ports/java/pom.xml": IN_MAVEN,
    "ports/java/library/pom.xml": IN_MAVEN,
    "ports/java/spring-boot-starter/pom.xml": IN_MAVEN,
    "scripts/packaging/vcpkg/sidestep/vcpkg.json": r'"version": "',
}


def outdated(root):
    """{file: its right text}"""
    version = re.search(r"project\(sidestep VERSION (\S+)", tree.text(root, "CMakeLists.txt"))[1]
    right = {
        file: re.sub(rf"({before})\d[\d.]*", rf"\g<1>{version}", tree.text(root, file))
        for file, before in COPIES.items()
    }
    return {file: text for file, text in right.items() if text != tree.text(root, file)}


def check(root):
    return [f"{file}: has an old version; run: ./dev lint --fix" for file in outdated(root)]


if __name__ == "__main__":
    for name, content in outdated(".").items():
        pathlib.Path(name).write_text(content, encoding="utf-8")
