"""The steps of DataFramesTest that a Python team takes: data_frames.py STEP BROKERS REGISTRY DIRECTORY SEED COUNT.

Between them, the test exports each table to NAME.csv and imports NAME-JUDGE.csv. It leaves what the commands have
said in files that end in `.said`.
"""
import collections
import json
import math
import pathlib
import re
import sys
from typing import Any

import pandas
import polars
from confluent_kafka import Consumer, KafkaError, Message, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.serialization import MessageField, SerializationContext

from random_tables import TAME_TEXTS, Table

JUDGES = ['pandas', 'polars']
TIMES = ['instant', 'local', 'date']
EARLIER_KEYS = [f'earlier-{n}' for n in range(30)]
NOTICES = {'apostrophes': 'got an apostrophe', 'doubtful texts': 'guesses types may change',
           'integers with gaps': 'turns into floats', 'long numbers': 'rounds if it reads',
           'lost quotes': 'has lost its quotes'}

step, brokers, registry_url = sys.argv[1:4]
directory, first_seed, count = pathlib.Path(sys.argv[4]), int(sys.argv[5]), int(sys.argv[6])
tables = [Table(seed) for seed in range(first_seed, first_seed + count)]
registry = SchemaRegistryClient({'url': registry_url})


def topics_of(table: Table) -> list[str]:
    return [table.name] + [f'{table.name}-{judge}' for judge in JUDGES]


def context(topic: str) -> SerializationContext:
    return SerializationContext(topic, MessageField.VALUE)


def write() -> None:
    connection, failures = {'bootstrap.servers': brokers}, []
    admin, producer = AdminClient(connection), Producer(connection)

    def send(topic: str, key: str, value: bytes | None) -> None:
        producer.produce(topic, value, key, on_delivery=lambda error, _: failures.append(error))

    for table in tables:
        for created in admin.create_topics([NewTopic(each, table.partitions) for each in topics_of(table)]).values():
            created.result()
        producer.list_topics(table.name)
        codec = table.codec(registry)
        sample = {'id': 0} | {each.name: table.value(each) for each in table.columns}
        for key, row in table.rows.items():
            send(table.name, key, row and codec.write(row, context(table.name)))
        for topic in topics_of(table)[1:]:
            # This also registers the schema for the copy.
            value = table.codec(registry).write(sample, context(topic))
            for key in EARLIER_KEYS if table.has_earlier_keys else []:
                send(topic, key, value)
        print(table.name, table.format)
    assert producer.flush(120) == 0 and not any(failures), failures


def save() -> None:
    for table in tables:
        file = directory / f'{table.name}.csv'
        frame = pandas.read_csv(file, float_precision='round_trip')
        # Plain JSON and Protobuf have dates as texts, which only a program that parses them would spell differently.
        kinds = {'avro': TIMES, 'pydantic': TIMES, 'protobuf': ['instant']}
        times = [each.name for each in table.columns
                 if table.parses_times and each.kind in kinds.get(table.format, []) and each.name in frame]
        for name in times + ['_timestamp'] * table.parses_times:
            frame[name] = pandas.to_datetime(frame[name], format='ISO8601')
        frame.to_csv(directory / f'{table.name}-pandas.csv', index=table.keeps_index)
        frame = polars.read_csv(file, infer_schema_length=None, try_parse_dates=table.parses_times,
                                schema_overrides={each.name: polars.String for each in table.columns
                                                  if each.kind in TIMES and each.name not in times})
        frame.write_csv(directory / f'{table.name}-polars.csv')


def read_all() -> dict[str, list[Message]]:
    consumer = Consumer({'bootstrap.servers': brokers, 'group.id': 'judge', 'enable.auto.commit': False,
                         'enable.partition.eof': True})
    left = {(topic, n) for table in tables for topic in topics_of(table) for n in range(table.partitions)}
    consumer.assign([TopicPartition(topic, n, 0) for topic, n in left])
    records = collections.defaultdict(list)
    while left:
        record = consumer.poll(60)
        assert record is not None, f'no end of {left}'
        if record.error():
            assert record.error().code() == KafkaError._PARTITION_EOF, record.error()
            left.discard((record.topic(), record.partition()))
        elif record.key() is None or record.key().decode() not in EARLIER_KEYS:
            records[record.topic()].append(record)
    consumer.close()
    return records


def is_same(one: Any, other: Any) -> bool:
    """JSON has only one type of number, but a reader that wants an integer refuses 1.0."""
    if isinstance(one, float):
        return type(other) in (int, float) and (one == float(other) or math.isnan(one) and math.isnan(other))
    return type(one) is type(other) and one == other


def differences(table: Table, topic: str, records: dict[str, list[Message]]) -> dict[str, str]:
    """Gives an example for each column that has changed."""
    codec, found = table.codec(registry), {}

    def by_key(name: str) -> dict[Any, Message]:
        return {each.key(): each for each in records[name]}

    copies = by_key(topic)
    for key, original in by_key(table.name).items():
        if key not in copies:
            found['_key'] = f'{key} is missing'
            continue
        if copies[key].partition() != original.partition():
            found['_partition'] = f'{key} has moved'
        one, other = (each.value() and codec.read(each.value(), context(table.name))
                      for each in (original, copies[key]))
        if one is None or other is None:
            found |= {} if one is other else {'_value': f'{one} became {other}'}
            continue
        for name in one.keys() | other.keys():
            if not is_same(one.get(name, 'nothing'), other.get(name, 'nothing')):
                found[name] = f'{one.get(name, "nothing")!r} became {other.get(name, "nothing")!r}'
    if len(records[topic]) != len(records[table.name]):
        found['_offset'] = f'{len(records[table.name])} records became {len(records[topic])}'
    return found


def is_named(table: Table, column: str, exported: str) -> bool:
    # An apostrophe must come off again, so that notice excuses nothing.
    warnings = [line for line in exported.splitlines() if NOTICES['apostrophes'] not in line]
    if table.is_tame:
        warnings = [line for line in warnings if NOTICES['doubtful texts'] not in line]
    return any(f"'{column}'" in line for line in warnings)


def is_guessed(table: Table, column: str, records: list[Message]) -> bool:
    """Whether a column of texts has come back with numbers or booleans beside a text that no program changes."""
    if table.format != 'json' or not any(each.name == column and each.kind == 'text' for each in table.columns):
        return False
    values = [json.loads(each.value()).get(column) for each in records if each.value()]
    return any(each in TAME_TEXTS for each in values) and any(isinstance(each, (int, float)) for each in values)


def compare() -> None:
    records, tally, faults = read_all(), collections.Counter(), []
    for table in tables:
        exported = (directory / f'{table.name}.said').read_text()
        for topic in topics_of(table)[1:]:
            imported = (directory / f'{topic}.said').read_text()
            if 'written: nothing' in re.sub(' +', ' ', imported):
                error = imported[imported.index('error M-'):]
                # No hash explains the partitions of keys that the library has changed.
                is_of_keys = 'AMBIGUOUS_PARTITION' in error
                names = ['_key'] if is_of_keys else re.findall(r'\b(c\d|id)\b', error.splitlines()[0])
                found = {name: error for name in names[:1] or ['?']}
                tally['refused'] += 1
            else:
                found = differences(table, topic, records)
                tally['changed' if found else 'equal'] += 1
            tally.update(f'notice: {name}' for name, words in NOTICES.items() if words in exported + imported)
            faults += [f'{topic} ({table.format}), {column}: {example}' for column, example in found.items()
                       if not is_named(table, column, exported) or is_guessed(table, column, records[topic])]
    print(*(f'{name}: {number}' for name, number in sorted(tally.items())), sep='\n')
    assert not faults, '\n'.join(['differences that no notice excuses:'] + faults)


{each.__name__: each for each in (write, save, compare)}[step]()
