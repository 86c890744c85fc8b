import asyncio
import os
import sys

from rocketmq.client_config import ClientConfig
from rocketmq.producer import (
    Endpoints,
    Message,
    Producer,
    SessionCredentials,
    SessionCredentialsProvider,
)
from rocketmq.protocol import definition_pb2 as protocol


async def main():
    host, port = os.environ["NAMESRV_ADDR"].split(":")
    # Endpoints("127.0.0.1:8081") raises AttributeError
    proxy = Endpoints(protocol.Endpoints(addresses=[{"host": host, "port": int(port)}]))
    credentials = SessionCredentialsProvider(SessionCredentials("none", "none"))
    producer = Producer(ClientConfig(proxy, credentials, ssl_enabled=False), {"TopicTest"})
    await producer.start()
    while line := await asyncio.to_thread(sys.stdin.readline):
        topic, body, *key = line.split()
        try:
            await producer.send(
                Message(topic, body.encode(), message_group=key[0] if key else None)
            )
            print("ok", body, flush=True)
        except Exception as error:
            print("error", body, repr(error), flush=True)


asyncio.run(main())
