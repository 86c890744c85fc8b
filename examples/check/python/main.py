import os
import sys
from concurrent.futures import ThreadPoolExecutor

from rocketmq import ClientConfiguration, Credentials, Message, Producer

producer = Producer(ClientConfiguration(os.environ["NAMESRV_ADDR"], Credentials()), ["TopicTest"])
producer.startup()


def send(topic, body, key, previous):
    if previous:
        previous.result()  # messages with the same key keep their order
    try:
        message = Message()
        message.topic, message.body = topic, body.encode()
        message.tag, message.keys = "TagA", "order-1"
        message.add_property("colour", "blue")
        if key:
            message.message_group = key
        producer.send(message)
        result = f"ok {body}\n"
    except Exception as error:
        result = f"error {body} {error!r}\n"
    os.write(1, result.encode())  # one write, so that no other thread tears the line


latest = {}  # the latest send of each key
with ThreadPoolExecutor(16) as threads:
    for line in sys.stdin:
        topic, body, *rest = line.split()
        key = rest[0] if rest else None
        sending = threads.submit(send, topic, body, key, latest.get(key))
        if key:
            latest[key] = sending
producer.shutdown()
