// Checks that Confluent's deserializers read each record as the JSON text SALE, and then prints records of their own:
// node confluent-serializers.mjs REGISTRY SCHEMAS SALE [RECORD ...]
// The arguments are those of confluent_serializers.py, which must have run before.
import { deepStrictEqual } from 'node:assert'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'

// Confluent's package is CommonJS, and must share its copy of the Protobuf library with this script.
const load = createRequire(import.meta.url)
const confluent = load('@confluentinc/schemaregistry')
const protobuf = load('@bufbuild/protobuf')
const { FileDescriptorSetSchema } = load('@bufbuild/protobuf/wkt')

const [url, schemas, text, ...records] = process.argv.slice(2)
const sale = JSON.parse(text)
const client = new confluent.SchemaRegistryClient({ baseURLs: [url] })
const VALUE = confluent.SerdeType.VALUE
const registry = protobuf.createFileRegistry(
  protobuf.fromBinary(FileDescriptorSetSchema, readFileSync(`${schemas}/sale.desc`)))
const Sale = registry.getMessage('shop.Sale')
const deserializers = {
  avro: confluent.AvroDeserializer, json: confluent.JsonDeserializer, protobuf: confluent.ProtobufDeserializer
}

for (const [topic, header, value] of records.map(each => each.split(':'))) {
  const kind = topic.split('-').at(-1)
  const found = await new deserializers[kind](client, VALUE, {})
    .deserialize(topic, Buffer.from(value, 'hex'), header ? { __value_schema_id: Buffer.from(header, 'hex') } : {})
  deepStrictEqual(kind === 'protobuf' ? protobuf.toJson(Sale, found) : JSON.parse(JSON.stringify(found)), sale, topic)
}

async function write(kind, serializer, value) {
  console.log(`js-${kind}::${(await serializer.serialize(`js-${kind}`, value)).toString('hex')}`)
}

for (const [kind, file, Serializer] of [['avro', 'sale.avsc', confluent.AvroSerializer],
  ['json', 'sale.schema.json', confluent.JsonSerializer]]) {
  await client.register(`js-${kind}-value`,
    { schemaType: kind.toUpperCase(), schema: readFileSync(`${schemas}/${file}`, 'utf8') })
  await write(kind, new Serializer(client, VALUE, { useLatestVersion: true }), sale)
}
await write('protobuf', new confluent.ProtobufSerializer(client, VALUE, { autoRegisterSchemas: true, registry }),
  protobuf.fromJson(Sale, sale))
