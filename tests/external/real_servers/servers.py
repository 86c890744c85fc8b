"""Starts and stops a name server and the brokers of one release on 127.0.0.1."""

import os
import random
import signal
import socket
import time

from . import guard, processes
from .admin import until

BROKERS = ("broker-a", "broker-b", "broker-c")
# The name server and a second server, then the fast, the main and the HA port of each broker.
PORT_OFFSETS = (0, 2, 8, 10, 11, 18, 20, 21, 28, 30, 31)
START = 90  # s to wait for the start of a server; a busy machine is slow


class Server:
    """A server process with its own folder. A restarted server finds its data there."""

    started = "boot success"  # in its output

    def __init__(self, release, folder, name, main, port, settings):
        self.release = release
        self.name = name
        self.main = main
        self.port = port
        self.address = f"127.0.0.1:{port}"
        self.home = os.path.join(folder, name)
        self.process = None
        os.makedirs(self.home)
        self.settings = os.path.join(self.home, "settings")
        self.configure(**settings(self.home))

    def configure(self, **settings):
        """Adds or overrides settings for the next start."""
        with open(self.settings, "a", encoding="utf-8") as stream:
            stream.writelines(f"{key}={value}\n" for key, value in settings.items())

    def arguments(self):
        return ["-c", self.settings]

    def start(self):
        """Returns at once; call wait_started() afterwards."""
        with open(os.path.join(self.home, "output"), "w", encoding="utf-8") as output:
            self.process = processes.start(
                self.release.java(self.home, self.main, *self.arguments()),
                output,
                cwd=self.home,
                env={**os.environ, "ROCKETMQ_HOME": self.home, "NAMESRV_ADDR": ""},
            )

    def wait_started(self):
        deadline = time.monotonic() + START
        while self.started not in self.output():
            if self.process.poll() is not None or time.monotonic() > deadline:
                log = processes.tail(os.path.join(self.home, "log"))
                raise processes.Failed(f"{self.name} did not start:\n{self.output()}\n{log}")
            time.sleep(0.1)

    def output(self):
        return processes.tail(os.path.join(self.home, "output"))

    def signal(self, number):
        self.process.send_signal(number)

    def kill(self):
        processes.end(self.process)

    def terminate(self, timeout=60):
        self.signal(signal.SIGTERM)
        self.process.wait(timeout)


class Servers:
    """The name server and the brokers. As a context manager it starts all of them and kills them at
    the end."""

    def __init__(self, release, folder, access=lambda version, home: {}, count=2):
        first = free_ports()
        self.name_server = name_server(release, folder, "namesrv", first)
        self.brokers = [
            broker(release, folder, name, first + 10 * (i + 1), first, access)
            for i, name in enumerate(BROKERS[:count])
        ]

    def all(self):
        return [self.name_server, *self.brokers]

    def wait_ready(self, admin):
        admin.wait_registered(self.brokers)

    def __enter__(self):
        for server in self.all():
            server.start()
        for server in self.all():
            server.wait_started()
        return self

    def __exit__(self, *_):
        for server in reversed(self.all()):
            if server.process:
                server.kill()


class ReplicatedServers(Servers):
    """The brokers are a master and its slave, and both must store each message. The name server is
    also their controller."""

    def __init__(self, release, folder):
        super().__init__(release, folder)
        controller = f"127.0.0.1:{self.name_server.port + 2}"
        self.name_server.configure(
            enableControllerInNamesrv="true",
            controllerDLegerGroup="interop",
            controllerDLegerPeers=f"n0-{controller}",
            controllerDLegerSelfId="n0",
            mappedFileSize=16777216,
        )
        for replica in self.brokers:
            replica.name = BROKERS[0]
            replica.configure(
                brokerName=replica.name,
                brokerId=-1,
                brokerRole="SLAVE",
                enableControllerMode="true",
                controllerAddr=controller,
                allAckInSyncStateSet="true",
                minInSyncReplicas=2,
            )

    def wait_ready(self, admin):
        """Waits until the slave is in sync."""
        until(START, "replication", lambda: admin.ask("send", BROKERS[0]) == "SEND_OK")

    def __enter__(self):
        for server in self.all():  # one by one, so that the first broker becomes the master
            server.start()
            server.wait_started()
        return self


class GuardedServers(Servers):
    """The same with access control and TLS. In addition, a name server whose certificate has
    expired; it knows no topics."""

    def __init__(self, release, folder, protection):
        super().__init__(protection.release(release), folder, guard.access_control)
        self.expired = name_server(
            protection.release(release, "expired"),
            folder,
            "namesrv-expired",
            self.name_server.port + 2,
        )

    def all(self):
        return [*super().all(), self.expired]


def name_server(release, folder, name, port):
    return Server(
        release,
        folder,
        name,
        "org.apache.rocketmq.namesrv.NamesrvStartup",
        port,
        name_server_settings(port),
    )


def broker(release, folder, name, port, name_server_port, access):
    """`access` returns further settings."""
    settings = broker_settings(name, port, name_server_port)
    return Server(
        release,
        folder,
        name,
        "org.apache.rocketmq.broker.BrokerStartup",
        port,
        lambda home: {**settings(home), **access(release.version, home)},
    )


def name_server_settings(port):
    return lambda home: {
        "listenPort": port,
        "bindAddress": "127.0.0.1",
        "kvConfigPath": f"{home}/kv.json",
        "configStorePath": f"{home}/store.properties",
    }


def broker_settings(name, port, name_server_port):
    """Small files, no automatic topics, and only the loopback. A broker 4.x ignores bindAddress,
    and always uses port + 1 as its HA port."""
    return lambda home: {
        "brokerClusterName": "interop",
        "brokerName": name,
        "brokerId": 0,
        "brokerRole": "ASYNC_MASTER",
        "flushDiskType": "ASYNC_FLUSH",
        "brokerIP1": "127.0.0.1",
        "brokerIP2": "127.0.0.1",
        "bindAddress": "127.0.0.1",
        "listenPort": port,
        "haListenPort": port + 1,
        "namesrvAddr": f"127.0.0.1:{name_server_port}",
        "autoCreateTopicEnable": "false",
        "registerNameServerPeriod": 10000,
        "waitTimeMillsInSendQueue": 3000,  # do not refuse messages because the machine is busy
        # after SIGTERM, a broker 5.x responds "go away" for so long
        "enableShutdownGracefully": "true",
        "shutdownWaitTimeSeconds": 5,
        "storePathRootDir": f"{home}/store",
        "storePathCommitLog": f"{home}/store/commitlog",
        "mappedFileSizeCommitLog": 16777216,
        "mappedFileSizeConsumeQueue": 120000,
        "mappedFileSizeTimerLog": 1048576,
        "maxIndexNum": 10000,
        "maxHashSlotNum": 5000,
        "diskMaxUsedSpaceRatio": 98,
        "diskSpaceWarningLevelRatio": 99,
        "diskSpaceCleanForciblyRatio": 98,
    }


def free_ports(tries=50):
    """The first port of a range in which all ports of the servers are free. The range is below the
    ports that the kernel gives to clients."""
    for _ in range(tries):
        first = random.randrange(20000, 32000, 10)
        if all(is_free(first + offset) for offset in PORT_OFFSETS):
            return first
    raise processes.Failed("no free ports from 20000 to 32000")


def is_free(port):
    with socket.socket() as listener:
        try:
            listener.bind(("0.0.0.0", port))
        except OSError:
            return False
        return True
