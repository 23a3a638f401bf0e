"""Uses a broker through aiokafka: python aiokafka_tour.py HOST:PORT. Prints what each step found."""

import asyncio
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.admin import AIOKafkaAdminClient, NewPartitions, NewTopic
from aiokafka.admin.config_resource import ConfigResource, ConfigResourceType

BROKER = sys.argv[1]
ORDERS, BILLS = "aio-orders", "aio-bills"


def member(group: str, pattern: str) -> AIOKafkaConsumer:
    consumer = AIOKafkaConsumer(bootstrap_servers=BROKER, group_id=group, auto_offset_reset="earliest",
                                enable_auto_commit=False, isolation_level="read_committed", fetch_max_wait_ms=20)
    consumer.subscribe(pattern=pattern)
    return consumer


async def read(consumer: AIOKafkaConsumer, count: int) -> list[str]:
    return sorted([(await consumer.getone()).value.decode() for _ in range(count)])


async def committed(admin: AIOKafkaAdminClient, group: str) -> int:
    return sum(each.offset for each in (await admin.list_consumer_group_offsets(group)).values())


async def produce() -> None:
    async with AIOKafkaProducer(bootstrap_servers=BROKER, enable_idempotence=True, compression_type="gzip") as producer:
        for partition, value in enumerate([b"a", b"b"]):
            await producer.send_and_wait(ORDERS, value, partition=partition)


async def read_by_pattern(admin: AIOKafkaAdminClient) -> None:
    async with member("aio-classic", "^aio-ord.*") as consumer:
        values = await read(consumer, 2)
        await consumer.commit()
        (described,) = await admin.describe_consumer_groups(["aio-classic"])
    print("classic group by pattern:", *values, "members", len(described.groups[0][5]),
          "committed", await committed(admin, "aio-classic"))


async def transact(admin: AIOKafkaAdminClient) -> None:
    async with AIOKafkaProducer(bootstrap_servers=BROKER, transactional_id="aio-billing") as producer:
        await producer.begin_transaction()
        await producer.send_and_wait(BILLS, b"aborted")
        await producer.abort_transaction()
        async with producer.transaction():
            await producer.send_and_wait(BILLS, b"committed")
            await producer.send_offsets_to_transaction({TopicPartition(ORDERS, 0): 2}, "aio-billing")
        # The next transaction starts only when all markers of this one are written.
        async with producer.transaction():
            await producer.send_and_wait(BILLS, b"open")
            async with member("aio-reader", BILLS) as reader:
                print("transactions:", *await read(reader, 1), "offsets", await committed(admin, "aio-billing"))


async def administer(admin: AIOKafkaAdminClient) -> None:
    await admin.alter_configs([ConfigResource(ConfigResourceType.TOPIC, ORDERS, {"retention.ms": "123456789"})])
    await admin.create_partitions({ORDERS: NewPartitions(3)})
    (found,) = await admin.describe_configs([ConfigResource(ConfigResourceType.TOPIC, ORDERS, {"retention.ms": ""})])
    print("admin: retention", found.resources[0][4][0][1],
          "partitions", len((await admin.describe_topics([ORDERS]))[0]["partitions"]),
          "brokers", len((await admin.describe_cluster())["brokers"]))
    await admin.delete_topics([BILLS])


async def list_topics(admin: AIOKafkaAdminClient) -> None:
    print("topics:", *sorted(name for name in await admin.list_topics() if name.startswith("aio")))


async def main() -> None:
    admin = AIOKafkaAdminClient(bootstrap_servers=BROKER)
    await admin.start()
    await admin.create_topics([NewTopic(ORDERS, 2, 1), NewTopic(BILLS, 1, 1)])
    await list_topics(admin)
    await produce()
    await read_by_pattern(admin)
    await transact(admin)
    await administer(admin)
    await list_topics(admin)
    await admin.close()


asyncio.run(main())
