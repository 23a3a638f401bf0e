"""Random tables, and the serializers of confluent-kafka that write and read them."""
import dataclasses
import datetime
import decimal
import json
import math
import random
from typing import Any, Callable, Optional

import pydantic
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory, timestamp_pb2

FORMATS = ['avro', 'protobuf', 'pydantic', 'json']
KINDS = ['integer', 'float', 'text', 'boolean', 'instant', 'local', 'date', 'decimal', 'list', 'place']
TAME_TEXTS = ['Ann', 'Zoë', 'a, b', 'say "hi"', 'two\nlines', 'two\r\nlines', ' padded ', 'x;y', '東京 🗼', "it's", 'a\tb']
ODD_TEXTS = ['', '10115', '01067', '+4912345', '-5', '=1+1', '@ann', 'NA', 'None', 'null', 'nan', 'inf', 'Infinity',
             'true', '1e5', '2.50', '{"a": 1}', "'=quoted", '\\x00', '12345678901234567890']
TAME_FLOATS = [0.5, 2e-05, -1.5e-07, 1e+20, -2.5e+300, 1.2345678901234567e-15, 100.0]
EPOCH = datetime.datetime(2026, 1, 1)
Row = dict[str, Any]
Field = descriptor_pb2.FieldDescriptorProto


@dataclasses.dataclass
class Column:
    name: str
    kind: str
    is_optional: bool


@dataclasses.dataclass
class Codec:
    """Both functions take confluent-kafka's context as their second argument."""
    write: Callable[[Row, Any], bytes]
    read: Callable[[bytes, Any], Row]


class Table:
    """A tame table has only values that a CSV file can hold for any reader, so nothing of it may change."""

    def __init__(self, seed: int):
        self.dice = random.Random(seed)
        self.name = f'table-{seed}'
        self.format = FORMATS[seed % len(FORMATS)]
        self.is_tame = self.dice.random() < 0.5
        self.partitions = self.dice.choice([2, 3])
        # Either the copies already have keys of librdkafka, or the import has to find that hash in the export.
        self.has_earlier_keys = self.dice.random() < 0.7
        self.parses_times = self.dice.random() < 0.5
        self.keeps_index = self.dice.random() < 0.2
        kinds = [each for each in KINDS if each != 'decimal' or self.format == 'avro']
        self.columns = [Column(f'c{n}', self.dice.choice(kinds), self.dice.random() < 0.4)
                        for n in range(self.dice.randint(1, 6))]
        key = self.dice.choice(['customer-{}', '{}', '{}@example.org'] + ([] if self.is_tame else ['00{}', '-{}']))
        self.rows = {key.format(n): self.row(n) for n in range(1, self.dice.randint(2, 25))}

    def row(self, number: int) -> Row | None:
        if self.dice.random() < 0.05:
            return None
        return {'id': number} | {each.name: None if each.is_optional and self.dice.random() < 0.3 else self.value(each)
                                 for each in self.columns}

    def value(self, column: Column) -> Any:
        dice = self.dice
        is_odd = not self.is_tame and dice.random() < 0.4
        time = EPOCH + datetime.timedelta(seconds=dice.randrange(10 ** 7), microseconds=dice.choice([0, 5000, 123456]))
        match column.kind:
            case 'integer': return dice.randint(-2 ** 63, 2 ** 63 - 1) if is_odd else dice.randint(-1000, 1000)
            case 'float' if is_odd: return dice.choice([math.nan, math.inf, -math.inf])
            case 'float': return dice.choice(TAME_FLOATS + [dice.uniform(-1000, 1000)] * 3)
            case 'text': return dice.choice(ODD_TEXTS if is_odd else TAME_TEXTS)
            case 'boolean': return dice.random() < 0.5
            case 'instant': return time.replace(tzinfo=datetime.timezone.utc)
            case 'local': return time
            case 'date': return time.date()
            case 'decimal': return decimal.Decimal(dice.randint(-999, 10 ** (25 if is_odd else 6))).scaleb(-2)
            case 'list': return [dice.randint(-9, 9) for _ in range(dice.randrange(3))]
            case 'place': return {'city': dice.choice(TAME_TEXTS + ODD_TEXTS), 'floor': dice.randint(-2, 9)}

    def codec(self, registry: SchemaRegistryClient) -> Codec:
        return {'avro': avro, 'protobuf': protobuf, 'pydantic': json_schema, 'json': plain}[self.format](self, registry)


def spelled(value: Any) -> Any:
    return value.isoformat() if isinstance(value, datetime.date) else value


def avro(table: Table, registry: SchemaRegistryClient) -> Codec:
    def type_of(column: Column) -> Any:
        place = [{'name': 'city', 'type': 'string'}, {'name': 'floor', 'type': 'long'}]
        single = {'integer': 'long', 'float': 'double', 'text': 'string', 'boolean': 'boolean',
                  'instant': {'type': 'long', 'logicalType': 'timestamp-micros'},
                  'local': {'type': 'long', 'logicalType': 'local-timestamp-micros'},
                  'date': {'type': 'int', 'logicalType': 'date'},
                  'decimal': {'type': 'bytes', 'logicalType': 'decimal', 'precision': 28, 'scale': 2},
                  'list': {'type': 'array', 'items': 'long'},
                  'place': {'type': 'record', 'name': f'Place_{column.name}', 'fields': place}}[column.kind]
        return ['null', single] if column.is_optional else single

    fields = [{'name': 'id', 'type': 'long'}] + [{'name': each.name, 'type': type_of(each)} for each in table.columns]
    schema = json.dumps({'type': 'record', 'name': 'Row', 'fields': fields})
    return Codec(AvroSerializer(registry, schema), AvroDeserializer(registry))


def message_class(table: Table) -> type:
    file = descriptor_pb2.FileDescriptorProto(name='row.proto', package='shop', syntax='proto3',
                                              dependency=['google/protobuf/timestamp.proto'])
    row, place = file.message_type.add(name='Row'), file.message_type.add(name='Place')
    place.field.add(name='city', number=1, type=Field.TYPE_STRING, label=Field.LABEL_OPTIONAL)
    place.field.add(name='floor', number=2, type=Field.TYPE_SINT64, label=Field.LABEL_OPTIONAL)
    scalars = {'integer': Field.TYPE_INT64, 'list': Field.TYPE_INT64, 'float': Field.TYPE_DOUBLE,
               'boolean': Field.TYPE_BOOL}
    messages = {'instant': '.google.protobuf.Timestamp', 'place': '.shop.Place'}
    for number, column in enumerate([Column('id', 'integer', False)] + table.columns, 1):
        field = row.field.add(name=column.name, number=number, type=scalars.get(column.kind, Field.TYPE_STRING),
                              label=Field.LABEL_REPEATED if column.kind == 'list' else Field.LABEL_OPTIONAL)
        if column.kind in messages:
            field.type, field.type_name = Field.TYPE_MESSAGE, messages[column.kind]
        elif column.is_optional and column.kind != 'list':
            field.proto3_optional, field.oneof_index = True, len(row.oneof_decl)
            row.oneof_decl.add(name=f'_{column.name}')
    pool = descriptor_pool.DescriptorPool()
    pool.AddSerializedFile(timestamp_pb2.DESCRIPTOR.serialized_pb)
    linked = pool.AddSerializedFile(file.SerializeToString())
    return message_factory.GetMessageClass(linked.message_types_by_name['Row'])


def protobuf(table: Table, registry: SchemaRegistryClient) -> Codec:
    message = message_class(table)
    serializer, deserializer = ProtobufSerializer(message, registry), ProtobufDeserializer(message)
    words = {'nan': 'NaN', 'inf': 'Infinity', '-inf': '-Infinity'}

    def write(row: Row, context: Any) -> bytes:
        fields = {name: words.get(str(each), each) if isinstance(each, float) else spelled(each)
                  for name, each in row.items()}
        return serializer(json_format.ParseDict(fields, message()), context)

    return Codec(write, lambda data, context: json_format.MessageToDict(deserializer(data, context)))


class Place(pydantic.BaseModel):
    city: str
    floor: int


def json_schema(table: Table, registry: SchemaRegistryClient) -> Codec:
    types = {'integer': int, 'float': float, 'text': str, 'boolean': bool, 'instant': datetime.datetime,
             'local': datetime.datetime, 'date': datetime.date, 'list': list[int], 'place': Place}
    fields = {each.name: (Optional[types[each.kind]], None) if each.is_optional else (types[each.kind], ...)
              for each in table.columns}
    model = pydantic.create_model('Row', id=(int, ...), **fields)
    serializer = JSONSerializer(json.dumps(model.model_json_schema()), registry, json_encode=json.dumps)
    # The strict model refuses a number in the place of a text, and 1.0 in the place of an integer.
    return Codec(lambda row, context: serializer({name: spelled(each) for name, each in row.items()}, context),
                 lambda data, _: model.model_validate_json(data[5:], strict=True).model_dump())


def plain(*_: Any) -> Codec:
    return Codec(lambda row, _: json.dumps(row, default=spelled).encode(), lambda data, _: json.loads(data))
