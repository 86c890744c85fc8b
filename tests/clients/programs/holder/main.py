import asyncio
import os
import sys

from rocketmq.client_config import ClientConfig
from rocketmq.producer import Endpoints, Message, Producer, SessionCredentials, SessionCredentialsProvider


async def main():
    credentials = SessionCredentialsProvider(SessionCredentials("none", "none"))
    producer = Producer(ClientConfig(Endpoints(os.environ["NAMESRV_ADDR"]), credentials, ssl_enabled=False), {"TopicTest"})
    await producer.start()
    while line := await asyncio.to_thread(sys.stdin.readline):
        topic, body, *key = line.split()
        try:
            await producer.send(Message(topic, body.encode(), message_group=key[0] if key else None))
            print("ok", body, flush=True)
        except Exception as error:
            print("error", body, repr(error), flush=True)

asyncio.run(main())
