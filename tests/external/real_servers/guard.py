"""Access control and TLS for the servers of one release, and for the programs that talk to them."""

import copy
import os

from . import release as releases

CERTIFICATES = os.path.join(releases.HERE, "../../certificates.sh")
ACCESS_KEY = "interop-producer"
SECRET_KEY = "interop-secret"
ENVIRONMENT = {"SIDESTEP_ACCESS_KEY": ACCESS_KEY, "SIDESTEP_SECRET_KEY": SECRET_KEY}

# The servers refuse connections without TLS, and clients without a certificate. A server is also a
# client of the name server.
TLS = {
    "tls.server.mode": "enforcing",
    "tls.server.need.client.auth": "require",
    "tls.server.authClient": "true",
    "tls.server.trustCertPath": "ca.pem",
    "tls.enable": "true",
    "tls.client.authServer": "false",
    "tls.client.certPath": "client.pem",
    "tls.client.keyPath": "client.key",
    "tls.test.mode.enable": "false",
}

PLAIN_ACL = f"""globalWhiteRemoteAddresses: []
accounts:
- accessKey: {ACCESS_KEY}
  secretKey: {SECRET_KEY}
  whiteRemoteAddress:
  admin: true
"""


class Guard:
    """Creates the certificates in a folder."""

    def __init__(self, folder):
        self.folder = os.path.join(folder, "certificates")
        releases.run([CERTIFICATES, self.folder], 60, "openssl could not create certificates")

    def file(self, name):
        return os.path.join(self.folder, name)

    def release(self, release, certificate="server"):
        """The same release, but its servers use TLS with this certificate."""
        guarded = copy.copy(release)
        values = {
            **TLS,
            "tls.server.certPath": certificate + ".pem",
            "tls.server.keyPath": certificate + ".key",
        }
        guarded.tls = [
            f"-D{name}={self.file(value) if value.endswith(('.pem', '.key')) else value}"
            for name, value in values.items()
        ]
        return guarded

    def client(self):
        """The options of sidestep for these servers."""
        return [
            "--tls",
            "--ca",
            self.file("ca.pem"),
            "--certificate",
            self.file("client.pem"),
            "--key",
            self.file("client.key"),
        ]

    def variables(self):
        """The same for client/examples/service.cpp."""
        return {
            "ACCESS_KEY": ACCESS_KEY,
            "SECRET_KEY": SECRET_KEY,
            "CA_FILE": self.file("ca.pem"),
            "CERTIFICATE_FILE": self.file("client.pem"),
            "KEY_FILE": self.file("client.key"),
        }


def access_control(version, home):
    """Settings of a broker that asks for keys. Releases 4.x read the accounts from a file, releases
    5.x store them."""
    if version.startswith("4."):
        os.makedirs(os.path.join(home, "conf"), exist_ok=True)
        with open(os.path.join(home, "conf", "plain_acl.yml"), "w", encoding="utf-8") as stream:
            stream.write(PLAIN_ACL)
        return {"aclEnable": "true"}
    provider = "org.apache.rocketmq.auth.authentication.provider."
    return {
        "authenticationEnabled": "true",
        "authenticationProvider": provider + "DefaultAuthenticationProvider",
        "authenticationMetadataProvider": provider + "LocalAuthenticationMetadataProvider",
        "authConfigPath": os.path.join(home, "auth"),
        "initAuthenticationUser": f'{{"username":"{ACCESS_KEY}","password":"{SECRET_KEY}"}}',
        "innerClientAuthenticationCredentials": (
            f'{{"accessKey":"{ACCESS_KEY}","secretKey":"{SECRET_KEY}"}}'
        ),
    }
