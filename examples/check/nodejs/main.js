// A program for `sidestep check`.
const { createInterface } = require('node:readline');
const { Producer } = require('rocketmq-client-nodejs');

async function send(producer, topic, body, messageGroup, previous) {
  await previous;  // messages with the same key keep their order
  const labels = { tag: 'TagA', keys: ['order-1'], properties: new Map([['colour', 'blue']]) };
  try {
    await producer.send({ topic, body: Buffer.from(body), messageGroup, ...labels });
    console.log(`ok ${body}`);
  } catch (error) {
    console.log(`error ${body} ${error}`);
  }
}

async function main() {
  const producer = new Producer({ endpoints: process.env.NAMESRV_ADDR, namespace: '' });
  await producer.startup();
  const sends = [];
  const latest = new Map();  // the latest send of each key
  for await (const line of createInterface({ input: process.stdin })) {
    const [topic, body, key] = line.split(' ');
    const sending = send(producer, topic, body, key, latest.get(key));
    sends.push(sending);
    if (key) latest.set(key, sending);
  }
  await Promise.all(sends);
  await producer.shutdown();  // no process.exit(), which would hide timers that keep running
}

main();
