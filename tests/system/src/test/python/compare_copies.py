"""Prints how the tables of the database `shop` differ from their copies, which PyIceberg reads.

The arguments are the directory of the copies, and their topics.
"""
import json
import math
import struct
import subprocess
import sys
from datetime import date, datetime, time, timezone
from decimal import Decimal

import pyarrow as pa
from pyiceberg.table import StaticTable

COLUMNS = """select attname, atttypid::regtype from pg_attribute
    where attrelid = '{}'::regclass and attnum > 0 and not attisdropped order by attnum"""
# These give what PostgreSQL spells in JSON the type that its copy must have.
CELLS = {
    "real": lambda cell: struct.unpack("f", struct.pack("f", float(cell)))[0],
    "double precision": float,
    "numeric": Decimal,
    "bytea": lambda cell: bytes.fromhex(cell[2:]),
    "date": date.fromisoformat,
    "timestamp without time zone": datetime.fromisoformat,
    "timestamp with time zone": datetime.fromisoformat,
    "time without time zone": time.fromisoformat,
}
# A copy has these types as strings, or may have them so.
TEXTS = {"numeric": Decimal, "time without time zone": time.fromisoformat, "jsonb": json.loads}
ENDS = {
    "date": (date.min, date.max),
    "timestamp without time zone": (datetime.min, datetime.max),
    "timestamp with time zone": (datetime.min.replace(tzinfo=timezone.utc), datetime.max.replace(tzinfo=timezone.utc)),
}


def query(sql):
    return subprocess.check_output(["psql", "shop", "-Atc", sql], text=True).splitlines()


def wanted_row(line, types):
    """An infinite time is the first or the last one in its column, and itself in the rest."""
    row, rest = json.loads(line, parse_float=Decimal), {}
    for name, cell in row.items():
        if types[name] in ENDS and cell in ("-infinity", "infinity"):
            row[name], rest[name] = ENDS[types[name]][cell == "infinity"], cell
        elif types[name] in CELLS and cell is not None:
            row[name] = CELLS[types[name]](cell)
    return {**row, "_rest": rest, "_error": None}


def found_row(row, types):
    texts = {name: TEXTS[kind](row[name]) for name, kind in types.items() if kind in TEXTS and row[name] is not None}
    return {**row, **texts, "_rest": json.loads(row["_rest"] or "{}")}


def is_same(one, other):
    return type(one) is type(other) and (one == other or type(one) is float and math.isnan(one) and math.isnan(other))


def differences(source, copy):
    types = dict(line.split("|") for line in query(COLUMNS.format(source)))
    names = [name for name in copy.column_names if not name.startswith("_")]
    if names != list(types):
        yield f"the columns are {names}, not {list(types)}"
        return
    wanted = [wanted_row(line, types) for line in query(f"select to_json(t) from {source} t order by id")]
    found = [found_row(row, types) for row in copy.sort_by("id").to_pylist()]
    keys, wanted_keys = ([row["id"] for row in rows] for rows in (found, wanted))
    if keys != wanted_keys:
        yield f"the keys are {keys}, not {wanted_keys}"
        return
    for ours, theirs in zip(found, wanted):
        for name, cell in theirs.items():
            if not is_same(ours[name], cell):
                yield f"in row {ours['id']}, {name} {types.get(name, '')} is {ours[name]!r:.150}, not {cell!r:.80}"


def main(lake, *topics):
    pa.set_cpu_count(1)
    equal = 0
    for topic in topics:
        copy = StaticTable.from_metadata(f"{lake}/{topic.replace('.', '_')}").scan().to_arrow()
        lines = list(differences(topic.split(".")[-1], copy))
        equal += not lines
        for line in lines[:3]:
            print(f"{topic}: {line}")
    print(equal, "tables are equal")


main(*sys.argv[1:])
