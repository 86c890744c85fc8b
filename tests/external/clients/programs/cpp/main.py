import os
import sys
import zlib

from rocketmq.client import Message, Producer

producer = Producer("example")
producer.set_namesrv_addr(os.environ["NAMESRV_ADDR"])
producer.start()
for line in sys.stdin:
    topic, body, *key = line.split()
    message = Message(topic)
    message.set_body(body)
    try:
        if key:
            # the client takes a number that is not negative
            producer.send_orderly(message, zlib.crc32(key[0].encode()) >> 1)
        else:
            producer.send_sync(message)
        print("ok", body, flush=True)
    except Exception as error:
        print("error", body, repr(error), flush=True)
producer.shutdown()
