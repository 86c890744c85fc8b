"""Runs every check of this folder that needs no build."""
import arrows
import citations
import house
import tree
import version

if __name__ == "__main__":
    checks = (arrows, citations, house, version)
    tree.main(
        "house rules",
        lambda root: [complaint for one in checks for complaint in one.check(root)],
        __doc__,
    )
