import os
import sys

from rocketmq import ClientConfiguration, Credentials, Message, Producer

producer = Producer(ClientConfiguration(os.environ["NAMESRV_ADDR"], Credentials()), ["TopicTest"])
producer.startup()
for line in sys.stdin:
    topic, body, *key = line.split()
    message = Message()
    message.topic, message.body = topic, body.encode()
    if key:
        message.message_group = key[0]
    try:
        producer.send(message)
        print("ok", body, flush=True)
    except Exception as error:
        print("error", body, repr(error), flush=True)
producer.shutdown()
