// ADDRESS FETCH_BYTES TOPIC...
// Prints topic, offset and key of each committed record, until every topic has shown the key "last".
import { createRequire } from 'node:module';

const { Kafka, logLevel } = createRequire(import.meta.url)(process.env.MOLDAU_KAFKAJS + '/kafkajs');

async function read([address, fetchBytes, ...topics]) {
  const consumer = new Kafka({ brokers: [address], logLevel: logLevel.NOTHING })
    .consumer({ groupId: `kafkajs-${process.pid}`, maxWaitTimeInMs: 100, maxBytesPerPartition: Number(fetchBytes) });
  const unfinished = new Set(topics);
  consumer.on(consumer.events.CRASH, event => console.error(event.payload.error));
  await consumer.connect();
  await consumer.subscribe({ topics, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, message }) => {
      console.log(`${topic} ${message.offset} ${message.key}`);
      if (String(message.key) === 'last') unfinished.delete(topic);
      if (unfinished.size === 0) process.exit(0);
    },
  });
}

read(process.argv.slice(2));
