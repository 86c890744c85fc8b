"""Runs every check of this folder that needs neither a build nor a library."""

from . import citations, dependencies, excerpts, files, properties, tree, vectors

if __name__ == "__main__":
    checks = (citations, dependencies, excerpts, files, properties, vectors)
    tree.main(
        "lint", lambda root: [complaint for one in checks for complaint in one.check(root)], __doc__
    )
