"""Repeats requests of the producers that have written the data: python3 producers.py HOST:PORT.

It writes the protocol itself, because no library repeats a request at will.
"""
import socket
import struct
import sys
import time

METER, TILL = 7001, 7002
# This is in 2036, so that no producer expires.
MOMENT_MS = 2096000000000
PRODUCE, FETCH, INIT_PRODUCER_ID = 0, 1, 22
RETRIABLE = {3, 5, 6, 14, 15, 16, 51, 56}

host, port = sys.argv[1].split(':')
link = socket.create_connection((host, int(port)), 60)
responses = link.makefile('rb')


def text(value: str | None) -> bytes:
    return struct.pack('>h', -1) if value is None else struct.pack('>h', len(value)) + value.encode()


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def remainder(byte: int) -> int:
    for _ in range(8):
        byte = byte >> 1 ^ 0x82F63B78 * (byte & 1)
    return byte


def crc32c(data: bytes) -> int:
    table, total = [remainder(byte) for byte in range(256)], 0xFFFFFFFF
    for byte in data:
        total = table[(total ^ byte) & 255] ^ total >> 8
    return total ^ 0xFFFFFFFF


def ask(api: int, version: int, body: bytes, position: int, form: str) -> tuple:
    """Returns the fields of `form` from a position of the response. The first is its error."""
    request = struct.pack('>hhi', api, version, 1) + text('recipe') + body
    for _ in range(600):
        link.sendall(struct.pack('>i', len(request)) + request)
        response = responses.read(struct.unpack('>i', responses.read(4))[0])
        fields = struct.unpack_from(form, response, 4 + position)
        if fields[0] not in RETRIABLE:
            break
        time.sleep(0.1)
    return fields


def succeeded(fields: tuple) -> tuple:
    assert fields[0] == 0, fields
    return fields


def write(topic: str, producer: int, sequence: int, value: str) -> tuple:
    record = b'\0\0\0\1' + varint(2 * len(value)) + value.encode() + b'\0'
    moment = MOMENT_MS + 1000 * sequence
    checked = struct.pack('>hiqqqhii', 0, 0, moment, moment, producer, 0, sequence, 1)
    checked += varint(2 * len(record)) + record
    batch = struct.pack('>qiibI', 0, len(checked) + 9, -1, 2, crc32c(checked)) + checked
    body = text(None) + struct.pack('>hii', -1, 10000, 1) + text(topic) + struct.pack('>iii', 1, 0, len(batch))
    return ask(PRODUCE, 3, body + batch, 14 + len(topic), '>hq')


def write_reading(sequence: int) -> tuple:
    """Two readings do not fit into one segment."""
    return write('gaps', METER, sequence, f'{sequence}' + '0' * 600000)


def write_sale(sequence: int) -> tuple:
    return write('ledger', TILL, sequence, f'sale {sequence} ' + '0' * 9000)


def init_clerk(producer: int, epoch: int) -> tuple:
    return ask(INIT_PRODUCER_ID, 4, b'\0\6clerk' + struct.pack('>iqh', 900000, producer, epoch) + b'\0', 5, '>hqh')


def id_of_clerk() -> int:
    """The clerk has written the first batch of the ledger."""
    body = struct.pack('>iiiibi', -1, 0, 0, 999, 0, 1) + text('ledger') + struct.pack('>iiqi', 1, 0, 0, 999)
    return succeeded(ask(FETCH, 4, body, 24, '>h67xq'))[1]


print('a retry from before the resume point: error %d, offset %d' % write_sale(8))
print('a retry of a lost batch: error %d' % write_reading(1)[0])
print('a retry of the batch after it: error %d, offset %d' % write_reading(2))
clerk = id_of_clerk()
error, producer, epoch = init_clerk(clerk, 0)
print(f'a producer that has missed its epoch: error {error}, same id {producer == clerk}, epoch {epoch}')
