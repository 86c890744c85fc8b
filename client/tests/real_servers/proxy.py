"""Sends through the remoting port of a published proxy, which exists from release 5.0 on."""

import json

from tests.external.real_servers import guard, servers as cluster

TYPES = ("NORMAL", "FIFO")  # of topics; a proxy refuses messages of another type
REMEDY = {"NORMAL": "send without by_key()", "FIFO": "send with by_key()"}  # a part of each refusal


class Proxy(cluster.Server):
    """A proxy in front of the servers. As a context manager it starts, and is killed at the end."""

    started = "startup successfully"

    def __init__(self, release, folder, name_server, has_access_control=True):
        own = release.proxy()
        port = cluster.free_ports()
        super().__init__(
            own, folder, "proxy", "org.apache.rocketmq.proxy.ProxyStartup", port, lambda home: {}
        )
        access_control = {
            **guard.access_control(release.version, self.home),
            "authenticationMetadataProvider": (
                "org.apache.rocketmq.proxy.auth.ProxyAuthenticationMetadataProvider"
            ),
        }
        with open(self.settings, "w", encoding="utf-8") as stream:
            json.dump(
                {
                    "rocketMQClusterName": "interop",
                    "namesrvAddr": name_server.address,
                    "proxyMode": "cluster",
                    "remotingListenPort": port,
                    "remotingAccessAddr": "127.0.0.1",
                    "grpcServerPort": port + 2,
                    **(access_control if has_access_control else {}),
                },
                stream,
            )

    def arguments(self):
        return ["-pc", self.settings]

    def __enter__(self):
        self.start()
        self.wait_started()
        return self

    def __exit__(self, *_):
        self.kill()


def accounts(version, home):
    """Settings of a broker that asks for no keys itself, but stores the account that the proxy asks
    it for."""
    if version.startswith("4."):
        return {}
    return {**guard.access_control(version, home), "authenticationEnabled": "false"}


def complaints(record, kind):
    """Each refusal must say what to do."""
    return [
        f"n {send['n']} ({send['kind']}): the error names no remedy: {send['text']}"
        for send in record
        if send.get("outcome") == "failed" and REMEDY[kind] not in send["text"]
    ]
