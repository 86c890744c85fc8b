const { createInterface } = require('node:readline');
const { Message, Producer } = require('ali-ons');

async function send(producer, topic, body, key, previous) {
  await previous;  // messages with the same key keep their order
  const message = new Message(topic, 'TagA', body);
  message.keys = ['order-1'];
  message.properties.colour = 'blue';
  if (key) message.shardingKey = key;
  try {
    await producer.send(message);
    console.log(`ok ${body}`);
  } catch (error) {
    console.log(`error ${body} ${error}`);
  }
}

async function main() {
  const httpclient = {};  // the client demands one, but needs it only to find a name server
  const producer = new Producer({ nameSrv: process.env.NAMESRV_ADDR.split(';'), httpclient, producerGroup: 'example' });
  await producer.ready();
  const sends = [];
  const latest = new Map();  // the latest send of each key
  for await (const line of createInterface({ input: process.stdin })) {
    const [topic, body, key] = line.split(' ');
    const sending = send(producer, topic, body, key, latest.get(key));
    sends.push(sending);
    if (key) latest.set(key, sending);
  }
  await Promise.all(sends);
  await producer.close();
}

main();
