"""Commits an offset, writes until a line comes on standard input, and then looks for all that was acknowledged.

The arguments are pairs of a setting and its value. All other settings are librdkafka's defaults.
"""
import select
import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition

TOPIC = 'orders'
PARTITIONS = 3
COMMITTED = 7
settings = dict(zip(sys.argv[1::2], sys.argv[2::2]))
acknowledged: set[bytes] = set()


def consumer() -> Consumer:
    return Consumer({**settings, 'group.id': 'shop'})


def write_until_told(producer: Producer, first: int) -> int:
    number = first
    while not select.select([sys.stdin], [], [], 0.005)[0]:
        producer.produce(TOPIC, str(number), partition=number % PARTITIONS,
                         on_delivery=lambda error, record: error or acknowledged.add(record.value()))
        producer.poll(0)
        number += 1
    return number


def write() -> None:
    producer = Producer(settings)
    for partition in range(PARTITIONS):
        producer.produce(TOPIC, 'first', partition=partition)
    producer.flush()
    group = consumer()
    group.commit(offsets=[TopicPartition(TOPIC, 0, COMMITTED)], asynchronous=False)
    group.close()
    print('writing', flush=True)
    sent = write_until_told(producer, 0)
    producer.flush()
    print(f'{sent - len(acknowledged)} refused', flush=True)


def verify() -> None:
    reader = consumer()
    print(f'offset {reader.committed([TopicPartition(TOPIC, 0)])[0].offset}')
    reader.assign([TopicPartition(TOPIC, each, OFFSET_BEGINNING) for each in range(PARTITIONS)])
    while acknowledged and (record := reader.poll(30)):
        acknowledged.discard(record.value())
    print(f'{len(acknowledged)} missing')


write()
verify()
