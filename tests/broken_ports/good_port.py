"""Makes the sample port importable. Each broken port changes one of its functions."""
import os
import sys

sys.path.insert(
    0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "ports", "python")
)
