// Uses Confluent's REST Proxy client for Node.js on the proxy at the given URL, and prints what it gets.
import { promisify } from "node:util";
import KafkaRest from "kafka-rest";

const kafka = new KafkaRest({ url: process.argv[2] });
const call = (target, method, ...values) => promisify(target[method]).call(target, ...values);

async function consume(topic, format, count) {
  const instance = await call(kafka.consumer(topic), "join", { format, "auto.offset.reset": "smallest" });
  const values = [];
  await new Promise((resolve, reject) => {
    instance.subscribe(topic).on("error", reject).on("data", (messages) => {
      values.push(...messages.map((each) => each.value));
      if (values.length >= count) resolve();
    });
  });
  await call(instance, "commit");
  await call(instance, "shutdown");
  return values;
}

const binary = kafka.topic("js-binary");
const brokers = await call(kafka.brokers, "list");
const listed = (await call(kafka.topics, "list")).some((each) => each.name === "js-binary");
const partitions = await call(binary.partitions, "list");
console.log(`brokers ${brokers.length}, listed ${listed}, partitions ${partitions.length}`);

const written = await call(binary, "produce", ["one", { key: "k", value: "two", partition: 0 }]);
console.log(`offsets ${written.offsets.map((each) => each.offset)}`);
const messages = await call(binary.partition(0), "messages", { offset: 1, format: "binary" });
console.log(`message ${messages[0].value}`);
console.log(`binary ${await consume("js-binary", "binary", 2)}`);

// The second request names the schema by the id that the first one returned.
const schema = new KafkaRest.AvroSchema({ type: "record", name: "User", fields: [{ name: "name", type: "string" }] });
await call(kafka.topic("js-avro"), "produce", schema, { name: "Ann" });
await call(kafka.topic("js-avro"), "produce", schema, { name: "Bob" });
console.log(`avro ${(await consume("js-avro", "avro", 2)).map((each) => each.name)}`);

await call(kafka.topic("missing"), "get").catch((error) => console.log(`missing ${error.data.error_code}`));
