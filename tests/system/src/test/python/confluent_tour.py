"""Uses a broker through librdkafka: python confluent_tour.py HOST:PORT. Prints what each step found."""

import sys
from collections.abc import Mapping
from concurrent.futures import Future
from typing import Any

from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, KafkaException, Producer, TopicCollection
from confluent_kafka import TopicPartition
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewPartitions, NewTopic
from confluent_kafka.admin import OffsetSpec

SECONDS = 30
BROKER: dict[str, Any] = {"bootstrap.servers": sys.argv[1]}
ORDERS, BILLS = "confluent-orders", "confluent-bills"


def only(futures: Mapping[Any, Future[Any]]) -> Any:
    (future,) = futures.values()
    return future.result(SECONDS)


def member(group: str, protocol: str, subscription: str) -> Consumer:
    consumer = Consumer(BROKER | {"group.id": group, "group.protocol": protocol, "auto.offset.reset": "earliest",
                                  "enable.auto.commit": False, "fetch.wait.max.ms": 20})
    consumer.subscribe([subscription])
    return consumer


def read(consumer: Consumer, count: int) -> list[str]:
    # One record at a time, because consume() returns before its timeout with fewer records than it was asked for.
    values = []
    for _ in range(count):
        message = consumer.poll(SECONDS)
        if message is None:
            raise TimeoutError(f"only {len(values)} of {count} records came")
        if message.error():
            raise KafkaException(message.error())
        values.append((message.value() or b"").decode())
    return sorted(values)


def produce() -> None:
    for partition, codec in enumerate(["zstd", "lz4"]):
        producer = Producer(BROKER | {"enable.idempotence": True, "compression.type": codec})
        producer.produce(ORDERS, "ab"[partition], partition=partition, headers={"padding": b"x" * 200})
        assert producer.flush(SECONDS) == 0


def read_by_pattern(admin: AdminClient, protocol: str) -> None:
    group = f"confluent-{protocol}"
    consumer = member(group, protocol, "^confluent-ord.*")
    values = read(consumer, 2)
    consumer.commit(asynchronous=False)
    members = only(admin.describe_consumer_groups([group])).members
    consumer.close()
    offsets = only(admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)])).topic_partitions
    print(protocol, "group by pattern:", *values, "members", len(members), "committed", sum(o.offset for o in offsets))


def transact(admin: AdminClient) -> None:
    consumer = member("confluent-billing", "classic", ORDERS)
    read(consumer, 2)
    producer = Producer(BROKER | {"transactional.id": "confluent-billing"})
    producer.init_transactions(SECONDS)
    producer.begin_transaction()
    producer.produce(BILLS, "aborted")
    producer.flush(SECONDS)
    producer.abort_transaction(SECONDS)
    producer.begin_transaction()
    producer.produce(BILLS, "committed")
    positions = consumer.position(consumer.assignment())
    producer.send_offsets_to_transaction(positions, consumer.consumer_group_metadata(), SECONDS)
    producer.commit_transaction(SECONDS)
    reader = member("confluent-reader", "consumer", BILLS)
    print("transactions:", *read(reader, 1), "offsets", sum(o.offset for o in consumer.committed(positions, SECONDS)))
    reader.close()
    consumer.close()
    newest = only(admin.list_offsets({TopicPartition(BILLS, 0): OffsetSpec.max_timestamp()}))
    print("newest record found:", newest.offset >= 0)


def administer(admin: AdminClient) -> None:
    change = ConfigEntry("retention.ms", "123456789", incremental_operation=AlterConfigOpType.SET)
    only(admin.incremental_alter_configs([ConfigResource("topic", ORDERS, incremental_configs=[change])]))
    only(admin.create_partitions([NewPartitions(ORDERS, 3)]))
    print("admin: retention", only(admin.describe_configs([ConfigResource("topic", ORDERS)]))["retention.ms"].value,
          "partitions", len(only(admin.describe_topics(TopicCollection([ORDERS]))).partitions),
          "brokers", len(admin.describe_cluster().result(SECONDS).nodes))
    print("records deleted below:", only(admin.delete_records([TopicPartition(ORDERS, 0, 1)])).low_watermark)
    only(admin.delete_consumer_groups(["confluent-classic"]))
    groups = {group.group_id for group in admin.list_consumer_groups().result(SECONDS).valid}
    print("groups left:", *sorted(groups & {"confluent-classic", "confluent-consumer"}))
    only(admin.delete_topics([BILLS]))


def outlive_topic(admin: AdminClient) -> None:
    # The producer must not create the topic by asking for its metadata while it is deleted.
    producer = Producer(BROKER | {"enable.idempotence": True, "topic.metadata.refresh.fast.interval.ms": 20,
                                  "allow.auto.create.topics": False})
    offsets = []
    for _ in range(2):
        only(admin.create_topics([NewTopic("created-again", 1)]))
        producer.produce("created-again", "v", on_delivery=lambda error, sent: offsets.append(error or sent.offset()))
        producer.flush(SECONDS)
        only(admin.delete_topics(["created-again"]))
    print("offsets in a topic that is created again:", *offsets)


def list_topics(admin: AdminClient) -> None:
    print("topics:", *sorted(name for name in admin.list_topics(timeout=SECONDS).topics if "confluent" in name))


def main() -> None:
    admin = AdminClient(BROKER)
    only(admin.create_topics([NewTopic(ORDERS, 2)]))
    only(admin.create_topics([NewTopic(BILLS, 1)]))
    list_topics(admin)
    produce()
    read_by_pattern(admin, "classic")
    read_by_pattern(admin, "consumer")
    transact(admin)
    administer(admin)
    outlive_topic(admin)
    list_topics(admin)


main()
