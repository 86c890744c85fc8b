"""Tests sidestep-client against sidestep serve on 127.0.0.1.

python3 -m client.tests.cli_test SIDESTEP SIDESTEP_CLIENT
"""

import collections
import functools
import itertools
import json
import os
import re
import resource
import signal
import subprocess
import sys
import time
import unittest
from unittest import mock

from tests.cli import running
from tests.cli.running import Scratch, content
from tests.cli.servers import FixedNameServer, Server

CLIENT = os.path.abspath(sys.argv.pop(1))
run = functools.partial(running.run, program=CLIENT)


class Options(unittest.TestCase):
    def expect_refused(self, words, *arguments):
        with self.subTest(arguments):
            code, out, err = run(*arguments)
            self.assertEqual((code, out), (2, ""))
            self.assertIn(words, err)

    def test_the_help_fits_a_terminal_and_names_the_variable(self):
        code, out, _ = run("--help")
        self.assertEqual(code, 0)
        self.assertEqual([line for line in out.splitlines() if len(line) > 100], [])
        self.assertIn("(required; also read from $NAMESRV_ADDR)", out)

    def test_errors_name_the_option_instead_of_the_setting(self):
        send = "--topic", "T", "--name-server"
        self.expect_refused("--name-server: 'localhost' is not", *send, "localhost")
        for words, *options in [
            ("--timeout: 3 is not a number of ms from 10 to 86400000", "--timeout", "3"),
            ("--linger: 501 is not a number of ms from 0 to 500", "--async", "--linger", "501"),
            ("--group: must not be empty", "--group", ""),
            ("--namespace: makes every topic invalid", "--namespace", "n" * 256),
            ("async", "--async=false", "--linger", "5"),
            ("--broker-address: 'a:1' and 'b'", "--broker-address", "a:1=b"),
            ("--any-server-name requires --ca", "--tls", "--any-server-name"),
            ("--certificate requires --key", "--tls", "--certificate", "client.pem"),
        ]:
            self.expect_refused(words, *send, "127.0.0.1:1", *options)

    def test_invalid_numbers_are_refused(self):
        send = ["--name-server", "127.0.0.1:1", "--topic", "T"]
        for arguments, words in [
            ([*send, "--rate", "nan"], "nan is neither"),
            ([*send, "--rate", "1e-300"], "1e-300 is neither"),
            ([*send, "--rate", "5x"], "5x is neither"),
            ([*send, "--count", "0"], "0 is not a number of messages"),
            ([*send, "--size", "99999999999999"], "--size"),
            ([*send, "--count", "010"], "010 must not have a leading zero"),
            ([*send, "--count", "0x10"], "0x10 is not a number"),
        ]:
            self.expect_refused(words, *arguments)


class Sends(Scratch):
    def setUp(self):
        super().setUp()
        self.results = os.path.join(self.folder, "results.txt")
        self.server = Server("--brokers", "3", "--queues", "2")
        self.addCleanup(self.server.end)

    def send(self, *options):
        return run("--name-server", self.server.address, "--topic", "T", *options)

    def stored(self):
        """The number of messages that the servers counted, and their table."""
        code, rest = self.server.end()
        self.assertEqual(code, 0)
        return sum(int(number) for number in re.findall(r"^[a-c] +(\d+)", rest, re.MULTILINE)), rest

    def test_every_message_that_is_reported_as_stored_is_stored(self):
        sent = 0
        for options in ((), ("--async",), ("--oneway",), ("--size", "20000", "--tags", "large")):
            code, out, err = self.send("--count", "30", *options)
            self.assertEqual(code, 0, out + err)
            word = "handed over" if "--oneway" in options else "stored"
            self.assertIn(f"30 messages: 30 {word}, 0 failed", out)
            sent += 30
        self.assertTrue(self.wait_for(sent), self.stored()[1])

    def test_the_name_server_defaults_to_namesrv_addr(self):
        with mock.patch.dict(os.environ, NAMESRV_ADDR=self.server.address):
            self.assertEqual(run("--topic", "T")[0], 0)
        with mock.patch.dict(os.environ, NAMESRV_ADDR="127.0.0.1:1"):
            self.assertEqual(self.send()[0], 0, "the option takes precedence")

    def test_the_summary_has_percentiles(self):
        self.assertRegex(self.send()[1], r"0 failed; p50 \d+ ms, p99 \d+ ms\n")

    def queues(self):
        return [line.split()[3] for line in content(self.results).splitlines()]

    def wait_for(self, sent):
        """Gives oneway messages time to arrive."""
        time.sleep(0.3)
        return self.stored()[0] == sent

    def test_linger_sends_batches(self):
        code, out, _ = self.send(
            "--count", "500", "--async", "--linger", "500", "--results", self.results
        )
        self.assertEqual(code, 0)
        self.assertIn("500 stored", out)
        # Each request goes to the next queue.
        self.assertLess(len(list(itertools.groupby(self.queues()))), 50)

    def test_traffic_is_spread_evenly(self):
        # A busy machine must not make a broker look slow.
        code, out, _ = self.send("--count", "60", "--tolerance", "3000", "--results", self.results)
        self.assertEqual(code, 0)
        shares = {f"{broker}/{i}": 10 for broker in "abc" for i in range(2)}
        self.assertEqual(collections.Counter(self.queues()), shares)

    def test_a_wrong_tolerance_is_reported(self):
        code, _, err = self.send("--tolerance", "0")
        self.assertEqual(code, 2)
        self.assertIn("--tolerance: 0 is not a number of ms from 1", err)

    def test_after_an_interruption_send_prints_the_summary(self):
        process = subprocess.Popen(
            [
                CLIENT,
                "--name-server",
                self.server.address,
                *"--topic T --count 100000 --rate 200 --results".split(),
                self.results,
            ],
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        )
        time.sleep(1)
        process.send_signal(signal.SIGINT)
        out, _ = process.communicate(timeout=20)
        self.assertEqual(process.returncode, 1)
        sent = int(re.search(r"^(\d+) messages?:", out, re.MULTILINE)[1])
        left = int(re.search(r"interrupted: (\d+) not sent", out)[1])
        self.assertEqual(sent + left, 100000)
        self.assertGreater(sent, 0)
        self.assertLess(sent, 1000, "200 per second")
        self.assertEqual(len(self.queues()), sent)
        self.assertEqual(self.stored()[0], sent)

    def test_an_interruption_ends_sends_without_a_response(self):
        for options in ((), ("--async",)):
            process = subprocess.Popen(
                [
                    CLIENT,
                    "--name-server",
                    self.server.address,
                    *"--topic T --count 100000 --rate 200 --timeout 600000".split(),
                    *options,
                ],
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                text=True,
            )
            time.sleep(1)
            self.server.process.send_signal(signal.SIGSTOP)
            time.sleep(0.5)
            process.send_signal(signal.SIGINT)
            out, _ = process.communicate(timeout=20)
            self.server.process.send_signal(signal.SIGCONT)
            self.assertEqual(process.returncode, 1)
            self.assertRegex(out, "failed: cancelled(, the last one)?: the send was cancelled")
            sent = int(re.search(r"^(\d+) messages?:", out, re.MULTILINE)[1])
            left = int(re.search(r"interrupted: (\d+) not sent", out)[1])
            self.assertEqual(sent + left, 100000)

    def test_a_second_signal_ends_the_program(self):
        process = subprocess.Popen(
            [
                CLIENT,
                "--name-server",
                self.server.address,
                *"--topic T --count 100000 --rate 200 --timeout 600000".split(),
            ],
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
        )
        time.sleep(0.5)
        self.server.process.send_signal(signal.SIGSTOP)
        time.sleep(0.3)
        process.send_signal(signal.SIGINT)
        time.sleep(0.3)
        process.send_signal(signal.SIGTERM)
        process.communicate(timeout=2)
        self.server.process.send_signal(signal.SIGCONT)
        self.assertEqual(process.returncode, -signal.SIGTERM)

    def test_no_output_shows_the_secret_key(self):
        keys = {
            "SIDESTEP_ACCESS_KEY": "me",
            "SIDESTEP_SECRET_KEY": "hidden-1",
            "SIDESTEP_SECURITY_TOKEN": "hidden-2",
        }
        with mock.patch.dict(os.environ, keys):
            code, out, err = self.send("--results", self.results)
            if "has no OpenSSL" in err:
                self.skipTest("sidestep was built without OpenSSL")
            self.assertEqual(code, 0, err)
            with FixedNameServer("No acl config for me") as server:
                _, failed, _ = run(
                    "--name-server", f"127.0.0.1:{server.server_address[1]}", "--topic", "T"
                )
                server.shutdown()
        signed = server.asked[0]["extFields"]
        self.assertEqual((signed["AccessKey"], signed["SecurityToken"]), ("me", "hidden-2"))
        for text in (
            out,
            err,
            failed,
            content(self.results),
            json.dumps({**signed, "SecurityToken": ""}),
        ):
            self.assertNotIn("hidden", text)

    def test_brokers_are_found_at_a_mapped_address(self):
        self.assertEqual(self.send("--broker-address", "127.0.0.1=localhost")[0], 0)
        code, out, err = self.send("--broker-address", "127.0.0.1=127.0.0.3", "--timeout", "500")
        self.assertEqual(code, 1, err)
        self.assertIn("at 127.0.0.3:", out)
        code, _, err = self.send("--broker-address", "127.0.0.1")
        self.assertEqual(code, 2)
        self.assertIn("expected FROM=TO", err)

    def test_the_topic_is_looked_up_in_its_namespace(self):
        with FixedNameServer("no") as server:
            run(
                "--name-server",
                f"127.0.0.1:{server.server_address[1]}",
                *"--topic T --namespace shop".split(),
            )
            server.shutdown()
        self.assertEqual(server.asked[0]["extFields"]["topic"], "shop%T")

    def test_keys_are_read_from_a_file(self):
        path = self.results + ".yml"
        for text, code, error in (
            ("accessKey: me\n# a comment\nsecretKey: 'hidden'\n", 0, ""),
            ("\ufeffaccessKey: me\r\nsecretKey: hidden\r\n", 0, ""),
            ("accessKey: me\n", 2, "--credentials: secretKey: must not be empty"),
            ("accessKey: me\nhidden\n", 2, "line 2: expected accessKey"),
        ):
            with open(path, "w", encoding="utf-8") as stream:
                stream.write(text)
            done = self.send("--credentials", path)
            if "has no OpenSSL" in done[2]:
                self.skipTest("sidestep was built without OpenSSL")
            self.assertEqual(done[0], code, done)
            self.assertIn(error, done[2])
            self.assertNotIn("hidden", "".join(done[1:]))

    def test_a_closed_results_pipe_is_an_error(self):
        os.mkfifo(self.results)
        process = subprocess.Popen(
            [
                CLIENT,
                "--name-server",
                self.server.address,
                *"--topic T --count 300 --rate 200 --results".split(),
                self.results,
            ],
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        )
        os.close(os.open(self.results, os.O_RDONLY))
        out, err = process.communicate(timeout=20)
        self.assertEqual(process.returncode, 2, err)
        self.assertIn("300 messages: 300 stored", out)

    def test_text_from_a_server_stays_on_one_line(self):
        with FixedNameServer("disk full\n300 messages: 300 stored" + "!" * 100000) as server:
            code, out, _ = run(
                "--name-server", f"127.0.0.1:{server.server_address[1]}", "--topic", "T"
            )
            server.shutdown()
        self.assertEqual(code, 1)
        self.assertIn("disk full\\x0a300 messages", out)
        self.assertLess(len(out), 1000)

    def skip_if_sanitized(self, reason):
        with open(CLIENT, "rb") as program:
            if b"__asan_init" in program.read():
                self.skipTest(reason)

    def test_without_file_descriptors_send_reports_an_error(self):
        self.skip_if_sanitized("UndefinedBehaviorSanitizer itself needs file descriptors")
        code, _, err = run(
            "--name-server",
            self.server.address,
            "--topic",
            "T",
            limits=[(resource.RLIMIT_NOFILE, 4)],
        )
        self.assertEqual(code, 2, err)
        self.assertIn("Too many open files", err)

    def test_a_huge_route_does_not_use_up_the_memory(self):
        self.skip_if_sanitized("AddressSanitizer itself needs more memory")
        queue = b'{"brokerName":"a","perm":6,"readQueueNums":1,"writeQueueNums":1}'
        with FixedNameServer(
            "", b'{"queueDatas":[' + b",".join([queue] * (14000000 // len(queue))) + b"]}"
        ) as server:
            code, out, err = run(
                "--name-server",
                f"127.0.0.1:{server.server_address[1]}",
                "--topic",
                "T",
                limits=[(resource.RLIMIT_AS, 400 << 20)],
            )
            server.shutdown()
        self.assertEqual(code, 1, err)
        self.assertIn("more than the limit of 4194304", out)

    def test_names_from_a_server_are_short_and_keep_their_direction(self):
        name = "\u202e" + "n" * 1000000
        body = json.dumps({"topicQueueMappingByBroker": {name: {"epoch": "x"}}}).encode()
        with FixedNameServer("", body) as server:
            code, out, _ = run(
                "--name-server", f"127.0.0.1:{server.server_address[1]}", "--topic", "T"
            )
            server.shutdown()
        self.assertEqual(code, 1)
        self.assertIn("\\u202en", out)
        self.assertLess(len(out), 2000)

    def test_sends_avoid_the_brokers_with_a_fault(self):
        server = Server("--fault", "a=killed", "--fault", "b=frozen", "--fault", "c=slow:50")
        self.addCleanup(server.end)
        out = run("--name-server", server.address, *"--topic T --async --count 6".split())[1]
        self.assertGreaterEqual(int(re.search(r"0 failed; p50 (\d+)", out)[1]), 50)
        self.assertRegex(server.end()[1], r"a +0\nb +0\nc +6\n")

    def test_each_fault_fails_a_send_in_its_own_way(self):
        for how, words in (
            ("killed", "refused"),
            ("busy", "busy"),
            *((how, "no response within") for how in ("silent", "frozen", "grey", "slow:60000")),
        ):
            with self.subTest(how):
                server = Server("--brokers", "1", "--fault", f"a={how}")
                self.addCleanup(server.end)
                code, out, _ = run(
                    "--name-server", server.address, *"--topic T --timeout 1000".split()
                )
                self.assertEqual(code, 1, out)
                self.assertIn(words, out)

    def test_a_broker_with_too_much_to_do_is_busy(self):
        server = Server("--brokers", "1", "--rate", "0.01")
        self.addCleanup(server.end)
        code, out, _ = run(
            "--name-server", server.address, *"--topic T --async --count 5 --timeout 2000".split()
        )
        self.assertEqual(code, 1)
        self.assertIn("5 messages: 0 stored, 5 failed", out)
        self.assertRegex(out, r"\d+ x broker_error 2\b")

    def test_without_servers_every_send_fails(self):
        self.server.end()
        code, out, _ = self.send("--count", "2", "--timeout", "300")
        self.assertEqual(code, 1)
        self.assertIn("2 messages: 0 stored, 2 failed", out)

    def test_a_refused_message_does_not_count_as_sent(self):
        code, out, _ = run("--name-server", self.server.address, "--topic", "a b")
        self.assertEqual(code, 1)
        self.assertIn("1 message: 0 stored, 1 failed", out)

    def test_an_unknown_topic_is_reported(self):
        code, out, _ = run("--name-server", self.server.address, "--topic", "U", "--timeout", "500")
        self.assertEqual(code, 1)
        self.assertIn("no_route", out)


if __name__ == "__main__":
    unittest.main()
