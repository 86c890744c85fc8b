"""Sends to servers with access control and TLS, with right and wrong keys and certificates."""

import dataclasses
import os
import subprocess

from tests.external.real_servers import guard
from tests.external.real_servers.processes import Failed

HEAD = ["`sidestep-client` with", "result"]
STORED = "1 message: 1 stored, 0 failed"


@dataclasses.dataclass
class Case:
    """A call of `sidestep-client`. `says`: a part of its output."""

    what: str
    says: str
    keys: tuple = (guard.ACCESS_KEY, guard.SECRET_KEY)  # access key, secret key
    host: str = "127.0.0.1"  # of the name server
    expired: bool = False  # ask the name server whose certificate has expired
    options: object = lambda protection: protection.client()

    def complaints(self, code, output):
        """Checks the exit code and the output of the call."""
        if self.says not in output:
            return [f"{self.what}: expected '{self.says}', got: {output}"]
        if (code == 0) != (self.says == STORED):
            return [f"{self.what}: exit code {code}"]
        _, secret_key = self.keys
        if secret_key and secret_key in output:
            return [f"{self.what}: the output shows the secret key"]
        return []


def without_ca(protection):
    options = protection.client()
    at = options.index("--ca")
    return options[:at] + options[at + 2 :]


WRONG_KEYS = [
    Case("no keys", "set Settings::credentials", keys=("", "")),
    Case(
        "an unknown access key", "does not know the access key", keys=("somebody", guard.SECRET_KEY)
    ),
    Case("a wrong secret key", "check the secret key", keys=(guard.ACCESS_KEY, "wrong-secret")),
]
CASES = [
    Case("the right keys and certificates", STORED),
    *WRONG_KEYS,
    Case("no TLS", "if the server wants TLS, turn it on", options=lambda protection: []),
    Case("an authority that it does not trust", "set Tls::ca_file", options=without_ca),
    Case("a certificate for another host", "set Tls::server_name", host="localhost"),
    Case(
        "a certificate for another host and --server-name",
        STORED,
        host="localhost",
        options=lambda protection: [*protection.client(), "--server-name", "server"],
    ),
    Case(
        "a certificate for another host and --any-server-name",
        STORED,
        host="localhost",
        options=lambda protection: [*protection.client(), "--any-server-name"],
    ),
    Case("an expired certificate", "has expired or is not valid yet; renew it", expired=True),
    Case(
        "an expired certificate, --insecure and an unknown topic",
        "no name server knows topic",
        expired=True,
        options=lambda protection: [*without_ca(protection), "--insecure"],
    ),
    Case(
        "no client certificate",
        "set Tls::certificate_file",
        options=lambda protection: ["--tls", "--ca", protection.file("ca.pem")],
    ),
]
THROUGH_PROXY = [
    dataclasses.replace(case, what=f"{case.what}, through a proxy", options=lambda protection: [])
    for case in WRONG_KEYS
]
TO_SERVERS_WITHOUT_TLS = Case(
    "TLS, to servers without TLS", "if the server does not use TLS, turn it off"
)


def send(program, case, protection, port, topic):
    """Performs a case. Returns its row for the report, and the complaints."""
    keys = dict(zip(guard.ENVIRONMENT, case.keys))
    command = [
        program,
        "--name-server",
        f"{case.host}:{port}",
        "--topic",
        topic,
        "--timeout",
        "10000",
        *case.options(protection),
    ]
    try:
        done = subprocess.run(
            command,
            env={**os.environ, **keys},
            capture_output=True,
            text=True,
            timeout=60,
            check=False,
        )
    except subprocess.TimeoutExpired as error:
        raise Failed(f"{case.what}: sidestep did not end in time") from error
    result = "stored" if case.says == STORED else f"error: … {case.says} …"
    return [case.what, result], case.complaints(done.returncode, done.stdout + done.stderr)
