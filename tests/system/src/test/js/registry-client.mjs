// Registers a schema of each format by kafkajs' client, and prints a value of each as it would be sent:
// node registry-client.mjs REGISTRY
import { deepStrictEqual, rejects } from 'node:assert'
import client from '@kafkajs/confluent-schema-registry'

const open = () => new client.SchemaRegistry({ host: process.argv[2] })
const value = { name: 'Ann', total: 120 }
const schemas = {
  AVRO: JSON.stringify({
    type: 'record', name: 'Sale', namespace: 'js',
    fields: [{ name: 'name', type: 'string' }, { name: 'total', type: 'int' }]
  }),
  JSON: JSON.stringify({ type: 'object', properties: { name: { type: 'string' }, total: { type: 'integer' } } }),
  PROTOBUF: 'syntax = "proto3"; package js; message Sale { string name = 1; int32 total = 2; }'
}
for (const [type, schema] of Object.entries(schemas)) {
  const subject = `js-${type}`
  const { id } = await open().register({ type, schema }, { subject })
  deepStrictEqual((await open().register({ type, schema }, { subject })).id, id)
  deepStrictEqual(await open().getLatestSchemaId(subject), id)
  deepStrictEqual(await open().getRegistryId(subject, 1), id)
  deepStrictEqual(await open().getRegistryIdBySchema(subject, { type, schema }), id)
  await rejects(open().register({ type, schema: schema.replace(/"int"|"integer"/, '"string"').replace('int32', 'string') },
    { subject }), /incompatible/)
  const bytes = await open().encode(id, value)
  deepStrictEqual({ ...await open().decode(bytes) }, value)
  console.log(bytes.toString('hex'))
}
