"""Servers on 127.0.0.1 for the tests of commands that send."""

import json
import re
import signal
import socketserver
import struct
import subprocess
import threading

from .running import SIDESTEP

ADDRESS = re.compile(r"127\.0\.0\.1:\d+")


class Server:
    """A running `sidestep serve`, and the table that it prints at its end."""

    def __init__(self, *options):
        self.process = subprocess.Popen(
            [SIDESTEP, "serve", "--topic", "T", *options],
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        )
        self.first = self.process.stdout.readline()
        self.address = ADDRESS.search(self.first)[0]

    def end(self):
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGINT)
        if not self.process.stdout.closed:
            self.table = self.process.communicate(timeout=20)[1]
        return self.process.returncode, self.table


def frame(header, body=b""):
    """A frame with a JSON header."""
    text = json.dumps(
        {"language": "JAVA", "version": 401, "opaque": 1, "flag": 0, **header}
    ).encode()
    return struct.pack(">II", 4 + len(text) + len(body), len(text)) + text + body


class FixedNameServer(socketserver.ThreadingTCPServer):
    """A name server that responds to every request with the same error, or with the same body."""

    daemon_threads = True

    def __init__(self, remark, body=b""):
        super().__init__(("127.0.0.1", 0), FixedNameServer.Handler)
        self.remark = remark
        self.body = body
        self.asked = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    class Handler(socketserver.StreamRequestHandler):
        def handle(self):
            while size := self.rfile.read(4):
                asked = self.rfile.read(struct.unpack(">I", size)[0])
                request = json.loads(asked[4 : 4 + struct.unpack(">I", asked[:4])[0]])
                self.server.asked.append(request)
                self.wfile.write(
                    frame(
                        {
                            "code": 0 if self.server.body else 1,
                            "opaque": request["opaque"],
                            "flag": 1,
                            "remark": self.server.remark,
                        },
                        self.server.body,
                    )
                )
