"""Uses a broker through kafka-python: python kafka_python_tour.py HOST:PORT. Prints what each step found."""

import sys
from itertools import islice

from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from kafka.admin import ConfigResource, ConfigResourceType, NewPartitions, NewTopic

SECONDS = 30
# By default, a client gives up if its first request takes two seconds.
BROKER = {"bootstrap_servers": sys.argv[1], "api_version_auto_timeout_ms": SECONDS * 1000}
ORDERS, BILLS = "pure-orders", "pure-bills"


def member(group: str, pattern: str) -> KafkaConsumer:
    consumer = KafkaConsumer(**BROKER, group_id=group, auto_offset_reset="earliest",
                             enable_auto_commit=False, isolation_level="read_committed", fetch_max_wait_ms=20,
                             consumer_timeout_ms=SECONDS * 1000)
    consumer.subscribe(pattern=pattern)
    # Without metadata the first join subscribes to nothing, and a second one has to follow.
    consumer.topics()
    return consumer


def read(consumer: KafkaConsumer, count: int) -> list[str]:
    return sorted(record.value.decode() for record in islice(consumer, count))


def committed(admin: KafkaAdminClient, group: str) -> int:
    return sum(each.offset for each in admin.list_consumer_group_offsets(group).values())


def produce() -> None:
    producer = KafkaProducer(**BROKER, enable_idempotence=True, compression_type="gzip")
    for partition, value in enumerate([b"a", b"b"]):
        producer.send(ORDERS, value, partition=partition).get(SECONDS)
    producer.close()


def read_by_pattern(admin: KafkaAdminClient) -> None:
    consumer = member("pure-classic", "^pure-ord.*")
    values = read(consumer, 2)
    consumer.commit()
    members = admin.describe_consumer_groups(["pure-classic"])[0].members
    consumer.close()
    print("classic group by pattern:", *values, "members", len(members), "committed", committed(admin, "pure-classic"))


def transact(admin: KafkaAdminClient) -> None:
    producer = KafkaProducer(**BROKER, transactional_id="pure-billing")
    producer.init_transactions()
    producer.begin_transaction()
    producer.send(BILLS, b"aborted").get(SECONDS)
    producer.abort_transaction()
    producer.begin_transaction()
    producer.send(BILLS, b"committed").get(SECONDS)
    producer.send_offsets_to_transaction({TopicPartition(ORDERS, 0): OffsetAndMetadata(2, "", -1)}, "pure-billing")
    producer.commit_transaction()
    # The next transaction starts only when all markers of this one are written.
    producer.begin_transaction()
    producer.send(BILLS, b"open").get(SECONDS)
    reader = member("pure-reader", BILLS)
    print("transactions:", *read(reader, 1), "offsets", committed(admin, "pure-billing"))
    reader.close()
    producer.abort_transaction()
    producer.close()


def administer(admin: KafkaAdminClient) -> None:
    admin.alter_configs([ConfigResource(ConfigResourceType.TOPIC, ORDERS, {"retention.ms": "123456789"})])
    admin.create_partitions({ORDERS: NewPartitions(3)})
    (described,) = admin.describe_configs([ConfigResource(ConfigResourceType.TOPIC, ORDERS, {"retention.ms": ""})])
    print("admin: retention", described.resources[0][4][0][1],
          "partitions", len(admin.describe_topics([ORDERS])[0]["partitions"]),
          "brokers", len(admin.describe_cluster()["brokers"]))
    (deleted,) = admin.delete_records({TopicPartition(ORDERS, 0): 1}).values()
    print("records deleted below:", deleted["low_watermark"])
    admin.delete_consumer_groups(["pure-classic"])
    groups = {each[0] for each in admin.list_consumer_groups()}
    print("groups left:", *sorted(groups & {"pure-classic", "pure-billing"}))
    admin.delete_topics([BILLS])


def list_topics(admin: KafkaAdminClient) -> None:
    print("topics:", *sorted(name for name in admin.list_topics() if name.startswith("pure")))


def main() -> None:
    admin = KafkaAdminClient(**BROKER)
    admin.create_topics([NewTopic(ORDERS, 2, 1), NewTopic(BILLS, 1, 1)])
    list_topics(admin)
    produce()
    read_by_pattern(admin)
    transact(admin)
    administer(admin)
    list_topics(admin)
    admin.close()


main()
