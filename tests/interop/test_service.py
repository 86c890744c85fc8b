"""Tests that messages of the service which are lost, or not in order, are found."""
import os
import sys
import tempfile
import unittest
import zlib

import service

# A service that prints "stored" for each line. SAYS replaces this word, COUNT is what the metrics show, CODE is its exit code. LAST is the word
# for the last line, which is printed after SIGTERM.
FAKE = f"""#!{sys.executable}
import http.server, os, signal, sys, threading
class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.wfile.write(b"HTTP/1.0 200 OK\\r\\n\\r\\n#\\nrocketmq_in_flight 1\\nrocketmq_sent_ms_count " + os.environ["COUNT"].encode() + b"\\n")
    def log_message(self, *_):
        pass
server = http.server.HTTPServer(("127.0.0.1", 0), Page)
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
threading.Thread(target=server.serve_forever, daemon=True).start()
print("metrics: http://127.0.0.1:%d" % server.server_port, flush=True)
for _ in range({len(service.LINES) - 1}):
    print(os.environ["SAYS"] + ": " + input(), flush=True)
signal.sigwait([signal.SIGTERM])
print(os.environ["LAST"] + ": " + input(), flush=True)
os._exit(int(os.environ["CODE"]))
"""


def stored(place, line):
    key = line.split()[0]
    return {"broker": "broker-a", "queue": service.KEYS.index(key), "offset": place, "crc": zlib.crc32(line.encode()),
            "properties": {"KEYS": key, "UNIQ_KEY": str(place)}}


class Service(unittest.TestCase):
    def setUp(self):
        self.store = [stored(place, line) for place, line in enumerate(service.LINES)]

    def test_good_messages_pass_even_if_one_is_stored_twice(self):
        self.assertEqual(service.compare(self.store + [{**self.store[0], "offset": 99}]), [])

    def test_a_lost_message_is_found(self):
        self.assertEqual(len(service.compare(self.store[1:])), 1)

    def test_a_wrong_order_is_found(self):
        self.store[0]["offset"] = 99
        self.assertEqual(len(service.compare(self.store)), 1)

    def test_a_message_on_another_queue_is_found(self):
        self.store[-1]["queue"] = 7
        self.assertEqual(len(service.compare(self.store)), 1)

    def test_wrong_output_metrics_and_exit_codes_are_found(self):
        good = {"SAYS": "stored", "LAST": "stored", "COUNT": str(len(service.LINES) - 1), "CODE": "0"}
        with tempfile.TemporaryDirectory() as folder:
            program = os.path.join(folder, "fake")
            with open(program, "w", encoding="utf-8") as stream:
                stream.write(FAKE)
            os.chmod(program, 0o700)
            for change, complaints in (({}, 0), ({"SAYS": "not stored"}, len(service.LINES) - 1), ({"LAST": "perhaps stored"}, 1),
                                       ({"COUNT": "13"}, 1), ({"CODE": "1"}, 1)):
                with self.subTest(change):
                    self.assertEqual(len(service.run(program, "unused", "T", lambda _: None, {**good, **change})), complaints)


if __name__ == "__main__":
    unittest.main()
