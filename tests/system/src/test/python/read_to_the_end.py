"""LIBRARY ADDRESS FETCH_BYTES TOPIC...

Prints topic, offset and key of each committed record, until every topic has shown the key "last".
"""
import sys


def kafka_python(address, fetch_bytes, topics):
    from kafka import KafkaConsumer, TopicPartition
    consumer = KafkaConsumer(bootstrap_servers=address, auto_offset_reset="earliest", isolation_level="read_committed",
                             max_partition_fetch_bytes=fetch_bytes, fetch_max_wait_ms=100)
    consumer.assign([TopicPartition(each, 0) for each in topics])
    for record in consumer:
        yield record.topic, record.offset, record.key


def librdkafka(address, fetch_bytes, topics):
    from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, TopicPartition
    consumer = Consumer({"bootstrap.servers": address, "group.id": "unused", "enable.auto.commit": False,
                         "max.partition.fetch.bytes": fetch_bytes, "fetch.wait.max.ms": 100, "check.crcs": True})
    consumer.assign([TopicPartition(each, 0, OFFSET_BEGINNING) for each in topics])
    while True:
        record = consumer.poll()
        if record.error():
            raise KafkaException(record.error())
        yield record.topic(), record.offset(), record.key()


def main(library, address, fetch_bytes, *topics):
    unfinished = set(topics)
    read = {"kafka-python": kafka_python, "librdkafka": librdkafka}[library]
    for topic, offset, key in read(address, int(fetch_bytes), topics):
        print(topic, offset, key.decode(), flush=True)
        if key == b"last":
            unfinished.discard(topic)
        if not unfinished:
            return


main(*sys.argv[1:])
