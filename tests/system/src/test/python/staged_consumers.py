"""Consumers on librdkafka with the habits of StagedConsumers: staged_consumers.py BROKERS GROUP:HABIT..."""
import sys
import threading
import time

from confluent_kafka import Consumer, TopicPartition


def live(group, habit):
    consumer = Consumer({
        "bootstrap.servers": sys.argv[1], "group.id": group, "max.partition.fetch.bytes": 20000,
        "client.id": group if habit == "NAMED" else "rdkafka", "fetch.wait.max.ms": 1500,
        "auto.offset.reset": "latest" if habit == "LATEST" else "earliest",
        "enable.auto.commit": habit not in ("REREADS", "NEVER_COMMITS", "EXACT"),
        "auto.commit.interval.ms": 60000 if habit == "RARE" else 5000})
    consumer.subscribe([group])
    while True:
        record = consumer.poll(1)
        if record is None or record.error():
            continue
        if habit in ("LEAVES", "FLAPS"):
            consumer.close()
            return
        if habit == "PAUSES":
            consumer.pause(consumer.assignment())
        elif habit == "EXACT":
            consumer.commit(record)
        elif habit == "SLOW":
            time.sleep(0.4)
        elif habit == "REREADS":
            time.sleep(1)
            consumer.seek(TopicPartition(group, record.partition(), record.offset()))


def run(group, habit):
    live(group, habit)
    while habit == "FLAPS":
        time.sleep(3)
        live(group, habit)


for each in sys.argv[2:]:
    threading.Thread(target=run, args=each.split(":"), daemon=True).start()
sys.stdin.read()
