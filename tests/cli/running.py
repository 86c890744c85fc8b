"""Runs `sidestep`, the first argument of the test."""

import os
import resource
import signal
import subprocess
import sys
import tempfile
import time
import unittest

SIDESTEP = os.path.abspath(sys.argv.pop(1))
HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))

LONG_TESTS = os.environ.get("SIDESTEP_LONG_TESTS")  # "only" skips the others


def long(test):
    """Marks a test or a class that ./dev test leaves out. Its file needs the label partly_long in
    CTest."""
    test.is_long = True
    return unittest.skipUnless(LONG_TESTS, "needs SIDESTEP_LONG_TESTS")(test)


def run(*arguments, limits=(), cwd=None, program=SIDESTEP):
    """(exit code, stdout, stderr). `limits`: pairs of a resource and its limit. Without `cwd` the
    command runs in a new folder, so that it finds no failures that another test has saved."""

    def limit():
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)  # a write then fails as on a full disk
        for what, most in limits:
            resource.setrlimit(what, (most, most))

    with tempfile.TemporaryDirectory() as empty:
        done = subprocess.run(
            [program, *arguments],
            cwd=cwd or empty,
            capture_output=True,
            text=True,
            check=False,
            timeout=300,
            preexec_fn=limit if limits else None,
        )
    return done.returncode, done.stdout, done.stderr


def adapter(program, *arguments):
    return ["--", sys.executable, "-B", program, *arguments]


def eventually(condition):
    until = time.monotonic() + 10
    while not condition() and time.monotonic() < until:
        time.sleep(0.05)
    return condition()


def content(path):
    try:
        with open(path, encoding="utf-8") as stream:
            return stream.read()
    except FileNotFoundError:
        return ""


def ended(pid):
    """Whether a process has exited; it may still be a zombie."""
    try:
        with open("/proc/%d/stat" % pid, encoding="utf-8") as stream:
            return stream.read().rpartition(")")[2].split()[0] == "Z"
    except OSError:
        return True


class Scratch(unittest.TestCase):
    """Each test has a folder of its own."""

    def setUp(self):
        method = getattr(self, self._testMethodName)
        if LONG_TESTS == "only" and not (hasattr(self, "is_long") or hasattr(method, "is_long")):
            self.skipTest("./dev test runs it")
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = scratch.name
