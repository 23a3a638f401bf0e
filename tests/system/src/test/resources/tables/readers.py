"""Prints where polars, ClickHouse and Spark read other rows than PyIceberg, with and without filters.

The arguments are a directory of tables, and the readers to try. ClickHouse reads only below the current directory.
"""
import json
import math
import os
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from datetime import date, timezone
from operator import eq, ge, lt
from pathlib import Path

import polars
import pyarrow as pa
from pyiceberg.table import StaticTable

HERE = Path(__file__).parent
OPERATORS = {"=": eq, ">=": ge, "<": lt}
PLACE = ["_topic_partition", "_offset"]


@dataclass
class Query:
    """Asks for all of a table, or for the places of the rows that match a filter."""
    table: Path
    kind: pa.StructType
    rows: list
    column: str = None
    operator: str = None
    value: object = None

    def wanted(self):
        if self.column is None:
            return self.rows
        return [{name: row[name] for name in PLACE} for row in self.rows
                if row[self.column] is not None and OPERATORS[self.operator](row[self.column], self.value)]

    def sql(self, table, decimal):
        if self.column is None:
            return f"select * from {table}"
        literal = (f"'{self.value}'" if isinstance(self.value, str) else self.value if isinstance(self.value, int)
                   else decimal.format(self.value, -self.value.as_tuple().exponent))
        return f"select {', '.join(PLACE)} from {table} where `{self.column}` {self.operator} {literal}"


def queries_of(table):
    """Each filter compares with the middle value of its column, so that the bounds of some files exclude them."""
    found = StaticTable.from_metadata(str(table)).scan().to_arrow()
    kind, rows = pa.struct(found.schema), rows_of(found)
    yield Query(table, kind, rows)
    integers = [each.name for each in found.schema if pa.types.is_integer(each.type) and each.name[0] != "_"]
    decimals = [each.name for each in found.schema if pa.types.is_decimal(each.type)]
    for column in ["_key"] + integers[-1:] + decimals[-2:]:
        values = sorted(row[column] for row in rows if row[column] is not None)
        for operator in OPERATORS if values else ():
            yield Query(table, kind, rows, column, operator, values[len(values) // 2])


def rows_of(table):
    return sorted(table.to_pylist(maps_as_pydicts="strict"), key=lambda row: [row[name] for name in PLACE])


def by_polars(queries, _):
    for each in queries:
        frame = polars.scan_iceberg(StaticTable.from_metadata(str(each.table)))
        if each.column is not None:
            frame = frame.filter(OPERATORS[each.operator](polars.col(each.column), each.value)).select(PLACE)
        yield frame.collect().to_arrow()


def by_clickhouse(queries, _):
    return answers(["node", HERE / "clickhouse.cjs"],
                   [each.sql(f"icebergLocal('{each.table}')", "toDecimal128('{:f}', {})") for each in queries])


def by_spark(queries, lake):
    return answers([os.environ["MOLDAU_SPARK"] + "/python", HERE / "spark_session.py", lake],
                   [each.sql("lake." + each.table.name, "{:f}BD") for each in queries])


def answers(program, statements):
    with tempfile.TemporaryDirectory(dir=os.getcwd()) as folder:
        files = {f"{folder}/{number}.arrow": sql for number, sql in enumerate(statements)}
        Path(folder, "queries.json").write_text(json.dumps(files))
        subprocess.run([*program, folder + "/queries.json"], check=True, stdout=sys.stderr)
        for each in files:
            error = Path(each + ".error")
            yield error.read_text() if error.exists() else pa.ipc.open_file(each).read_all()


def is_same(one, other):
    return one == other or isinstance(one, float) and isinstance(other, float) and math.isnan(one) and math.isnan(other)


def as_in_clickhouse(cell, kind):
    """ClickHouse has one type for texts and bytes, a zone for every timestamp, few dates, and no null lists."""
    if pa.types.is_list(kind) or pa.types.is_large_list(kind):
        return [as_in_clickhouse(each, kind.value_type) for each in cell or ()]
    if cell is None:
        return None
    if pa.types.is_struct(kind):
        return {each.name: as_in_clickhouse(cell[each.name], each.type) for each in kind if each.name in cell}
    if pa.types.is_timestamp(kind):
        return cell.replace(tzinfo=timezone.utc)
    if pa.types.is_date(kind):
        return min(max(cell, date(1900, 1, 1)), date(2300, 1, 1))
    return cell.encode() if isinstance(cell, str) else cell


def differences(reader, query, answer):
    if isinstance(answer, str):
        yield answer[:400]
        return
    found, wanted = rows_of(answer), query.wanted()
    if reader == "ClickHouse":
        wanted = [as_in_clickhouse(row, query.kind) for row in wanted]
    if len(found) != len(wanted):
        yield f"{len(found)} rows, not {len(wanted)}"
        return
    for name in wanted[0] if wanted else ():
        pairs = [(ours[name], theirs[name]) for ours, theirs in zip(found, wanted)]
        wrong = [f"{name} is {one!r:.150}, not {other!r:.150}" for one, other in pairs if not is_same(one, other)]
        yield from wrong[:1]


def main(lake, *readers):
    tables = sorted(each.parent for each in Path(lake).resolve().glob("*/metadata"))
    assert tables, f"{lake} has no table"
    queries = [query for each in tables for query in queries_of(each)]
    for reader in readers:
        read = {"polars": by_polars, "ClickHouse": by_clickhouse, "Spark": by_spark}[reader]
        lines = [f"{reader}, {query.table.name}, {query.column} {query.operator} {query.value}: {line}"
                 for query, answer in zip(queries, read(queries, lake), strict=True)
                 for line in differences(reader, query, answer)]
        print("\n".join(lines) or f"{reader} agrees", flush=True)


main(*sys.argv[1:])
