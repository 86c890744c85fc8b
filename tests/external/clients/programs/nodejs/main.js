const { createInterface } = require('node:readline');
const { Producer } = require('rocketmq-client-nodejs');

async function main() {
  const producer = new Producer({ endpoints: process.env.NAMESRV_ADDR, namespace: '' });
  await producer.startup();
  for await (const line of createInterface({ input: process.stdin })) {
    const [topic, body, messageGroup] = line.split(' ');
    try {
      await producer.send({ topic, body: Buffer.from(body), messageGroup });
      console.log(`ok ${body}`);
    } catch (error) {
      console.log(`error ${body} ${error}`);
    }
  }
  await producer.shutdown();
}

main();
