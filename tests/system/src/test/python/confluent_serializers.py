"""Reads and writes records with Confluent's serializers: confluent_serializers.py REGISTRY SCHEMAS SALE [RECORD ...]

SCHEMAS is a directory with the schemas. The script compiles the .proto files there, and also leaves their descriptors
in sale.desc. A record is TOPIC:HEADER:VALUE, with the last two in hex; the topic ends with its format. Without records,
the script prints records of the JSON text SALE. With records, it checks that each of them has that value.
"""
import json
import os
import subprocess
import sys
import sysconfig

from confluent_kafka.schema_registry import SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import json_format

url, schemas, text, *records = sys.argv[1:]
os.chdir(schemas)
subprocess.run([os.path.join(sys.prefix, "bin", "protoc"), "-I.", "-I" + sysconfig.get_path("purelib"),
                "--python_out=.", "--include_imports", "--descriptor_set_out=sale.desc",
                "shop/sale.proto", "shop/money.proto"], check=True)
sys.path.insert(0, schemas)
from shop.sale_pb2 import Sale  # noqa: E402

client = SchemaRegistryClient({"url": url})
sale = json.loads(text)
values = {"avro": sale, "json": sale, "protobuf": json_format.ParseDict(sale, Sale())}


def write(prefix, settings):
    with open("sale.avsc") as avro, open("sale.schema.json") as json_schema:
        serializers = {"avro": AvroSerializer(client, avro.read(), conf=settings),
                       "json": JSONSerializer(json_schema.read(), client, conf=settings),
                       "protobuf": ProtobufSerializer(Sale, client, settings)}
    for kind, serializer in serializers.items():
        context = SerializationContext(prefix + kind, MessageField.VALUE, [])
        value = serializer(values[kind], context)
        print(context.topic, context.headers[0][1].hex() if context.headers else "", value.hex(), sep=":")


def read(topic, header, value):
    kind = topic.split("-")[-1]
    deserializer = {"avro": AvroDeserializer(client), "json": JSONDeserializer(None, schema_registry_client=client),
                    "protobuf": ProtobufDeserializer(Sale, schema_registry_client=client)}[kind]
    headers = [("__value_schema_id", bytes.fromhex(header))] if header else []
    found = deserializer(bytes.fromhex(value), SerializationContext(topic, MessageField.VALUE, headers))
    assert found == values[kind], (topic, found)


for each in records:
    read(*each.split(":"))
if not records:
    write("python-", {})
    write("python-header-", {"schema.id.serializer": header_schema_id_serializer, "normalize.schemas": True})
