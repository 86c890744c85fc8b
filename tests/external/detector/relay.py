"""Adds network latency between clients and the brokers of a real cluster. It works in user space,
because many kernels lack netem."""
import asyncio
import functools
import threading

from tests.external.clients import real_cluster


class Relay:
    """Forwards all new connections to the brokers, and delays their data in both directions."""

    def __init__(self, cluster):
        self.round_trip = 0  # s
        self.loop = asyncio.new_event_loop()
        for broker in cluster.brokers.values():
            host, port = broker.address.split(":")
            server = self.loop.run_until_complete(
                asyncio.start_server(functools.partial(self.serve, host, port), host, 0)
            )
            real_cluster.shell(
                f"nft 'add rule ip t ports ip saddr != {real_cluster.ADMIN} ip daddr {host}"
                f" tcp dport {port} dnat to {host}:{server.sockets[0].getsockname()[1]}'"
            )
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    async def serve(self, host, port, from_client, to_client):
        from_broker, to_broker = await asyncio.open_connection(
            host, port, local_addr=(real_cluster.ADMIN, 0)
        )
        await asyncio.gather(
            self.forward(from_client, to_broker),
            self.forward(from_broker, to_client),
            return_exceptions=True,  # either side may reset its connection
        )

    async def forward(self, reader, writer):
        def deliver(data):
            if not writer.is_closing():
                writer.write(data)

        try:
            while data := await reader.read(1 << 16):
                self.loop.call_later(self.round_trip / 2, deliver, data)
        finally:
            self.loop.call_later(self.round_trip / 2, writer.close)
