"""Sends two messages in the stepper, in Firefox: firefox_test.py SITE

Playwright cannot drive Debian's Firefox, so a page of this test clicks, and posts what it sees.
"""

import http.server
import pathlib
import queue
import subprocess
import sys
import tempfile
import threading
import unittest

SITE = sys.argv.pop(1)
DRIVER = b"""<!doctype html>
<iframe src="docs/playground.html"></iframe>
<script type="module">
  const find = (selector) => frames[0].document.querySelector(selector);
  while (!find("#stepper[aria-busy=false]")) await new Promise((wake) => setTimeout(wake, 100));
  for (const button of ["[value=a]", "[name=send]", "[name=send]"]) find(button).click();
  const seen = [".chosen", "tr.isolated td", ".reason"].map((part) => find(part)?.textContent);
  fetch("/", { method: "POST", body: seen.join("|") });
</script>"""
POSTED = queue.Queue()


class Handler(http.server.SimpleHTTPRequestHandler):
    def __init__(self, *arguments):
        super().__init__(*arguments, directory=SITE)

    def do_GET(self):
        if self.path != "/driver":
            return super().do_GET()
        self.send_response(http.HTTPStatus.OK)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(DRIVER)

    def do_POST(self):
        POSTED.put(self.rfile.read(int(self.headers["Content-Length"])).decode())

    def log_message(self, *_):
        pass


class Firefox(unittest.TestCase):
    def test_the_stepper_avoids_a_slow_broker(self):
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        profile = self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        # Firefox would otherwise ask its maker's servers.
        pathlib.Path(profile, "user.js").write_text('user_pref("network.dns.disabled", true);')
        page = f"http://127.0.0.1:{server.server_port}/driver"
        command = ["firefox", "--headless", "--no-remote", "--profile", profile, page]
        self.addCleanup(self.enterContext(subprocess.Popen(command)).terminate)
        self.assertRegex(
            POSTED.get(timeout=120), r"^a/0 b/0\|a\|selectOneMessageQueue skips broker a"
        )


if __name__ == "__main__":
    unittest.main()
