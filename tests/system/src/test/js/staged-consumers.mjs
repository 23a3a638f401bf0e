// Consumers on KafkaJS with the habits of StagedConsumers: node staged-consumers.mjs BROKERS GROUP:HABIT...
import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'

const { Kafka, logLevel } = createRequire(import.meta.url)(`${process.env.MOLDAU_KAFKAJS}/kafkajs`)
const [brokers, ...scenes] = process.argv.slice(2)

async function live (topic, habit) {
  const clientId = habit === 'NAMED' ? topic : 'kafkajs'
  const kafka = new Kafka({ brokers: brokers.split(','), clientId, connectionTimeout: 9000, logLevel: logLevel.ERROR })
  const consumer = kafka.consumer({ groupId: topic, maxBytesPerPartition: 20_000, maxWaitTimeInMs: 1500 })
  await consumer.subscribe({ topic, fromBeginning: habit !== 'LATEST' })
  await new Promise((resolve) => consumer.run({
    autoCommit: !['REREADS', 'NEVER_COMMITS', 'EXACT'].includes(habit),
    autoCommitInterval: 5000,
    eachMessage: async ({ partition, message: { offset } }) => {
      if (habit === 'LEAVES' || habit === 'FLAPS') resolve()
      else if (habit === 'PAUSES') consumer.pause([{ topic }])
      else if (habit === 'EXACT') await consumer.commitOffsets([{ topic, partition, offset: `${Number(offset) + 1}` }])
      else if (habit === 'SLOW') await sleep(400)
      else if (habit === 'REREADS') await sleep(1000).then(() => consumer.seek({ topic, partition, offset }))
    }
  }))
  await consumer.disconnect()
  if (habit === 'FLAPS') await sleep(3000).then(() => live(topic, habit))
}

// KafkaJS 2.2.4 checks an empty request queue every millisecond, which would take a whole core.
const { setTimeout: schedule } = globalThis
globalThis.setTimeout = (task, ms, ...rest) => schedule(task, ms < 0 ? 1000 : ms, ...rest)

for (const each of scenes) live(...each.split(':')).catch(console.error)
process.stdin.on('end', () => process.exit()).resume()
