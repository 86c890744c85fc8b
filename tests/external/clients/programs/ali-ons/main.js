const { createInterface } = require('node:readline');
const { Message, Producer } = require('ali-ons');

async function main() {
  const httpclient = {};  // the client demands one, but needs it only to find a name server
  const producer = new Producer({ nameSrv: process.env.NAMESRV_ADDR.split(';'), httpclient, producerGroup: 'example' });
  await producer.ready();
  for await (const line of createInterface({ input: process.stdin })) {
    const [topic, body, key] = line.split(' ');
    const message = new Message(topic, '', body);
    if (key) message.shardingKey = key;
    try {
      await producer.send(message);
      console.log(`ok ${body}`);
    } catch (error) {
      console.log(`error ${body} ${error}`);
    }
  }
  await producer.close();
}

main();
