"""Lets Spark read and tidy the tables that `moldau table` writes, and compares its rows with PyIceberg's.

The argument is a Python that has PyIceberg. `./moldau` must reach a running node.
"""
import json
import os
import pickle
import subprocess
import sys
from decimal import Decimal

import spark_session

PYICEBERG = sys.argv[1]
# With such small rounds, even the smallest files get delete files.
ENVIRONMENT = {**os.environ, "KAFKA_OPTS": "-XX:TieredStopAtLevel=1 -Dmoldau.table.round.bytes=20000"}
TOPICS = {"every": "append", "last": "latest"}
KEYS = 25
READER = """
import pickle, sys
from pyiceberg.table import StaticTable
rows = StaticTable.from_metadata(sys.argv[1]).scan().to_arrow().to_pylist(maps_as_pydicts="strict")
pickle.dump(rows, sys.stdout.buffer)
"""
FILTERS = {
    "id >= 17 and id < 33": lambda row: 17 <= row["id"] < 33,
    "small = -21": lambda row: row["small"] == -21,
    "total > 12.50": lambda row: row["total"] > Decimal("12.50"),
    "huge < -20": lambda row: row["huge"] < -20,
    "item = 'čaj 21'": lambda row: row["item"] == "čaj 21",
    "at >= timestamp '2026-01-03 03:04:21.678'": lambda row: (row["at"].day, row["at"].second) >= (3, 21),
    "_key = 'k21'": lambda row: row["_key"] == "k21",
    "wall <= timestamp_ntz '1969-12-31 23:59:21.000001'": lambda row: row["wall"].second <= 21,
    "day = date '1500-01-22'": lambda row: row["day"].day == 22,
    "address.floor = 21": lambda row: row["address"] is not None and row["address"]["floor"] == 21,
}

spark = spark_session.start("lake")
produced = 0


def moldau(*arguments, text=None, status=0):
    run = subprocess.run(["./moldau", *arguments], input=text, text=True, stdout=subprocess.PIPE,
                         stderr=subprocess.STDOUT, env=ENVIRONMENT)
    assert (run.returncode == 0) == (status == 0), (arguments, run.stdout)
    return run.stdout


def record(name, **fields):
    return {"type": "record", "name": name, "fields": [
        {"name": field, "type": kind, **({"default": None} if isinstance(kind, list) else {})}
        for field, kind in fields.items()]}


def logical(base, name, **more):
    return {"type": base, "logicalType": name, **more}


def register(is_wide):
    integer, real = ("long", "double") if is_wide else ("int", "float")
    added = {"note": ["null", "string"]} if is_wide else {}
    line = record("Line", count=integer, marks={"type": "map", "values": "bytes"}, **added)
    schema = record(
        "Sale", id="long", small=integer, ratio=real, paid="boolean", item="string", photo="bytes",
        total=logical("bytes", "decimal", precision=9, scale=2),
        large=logical("bytes", "decimal", precision=18, scale=4),
        huge=logical("bytes", "decimal", precision=38, scale=10),
        at=logical("long", "timestamp-millis"), wall=logical("long", "local-timestamp-micros"),
        day=logical("int", "date"), address=["null", record("Address", floor=integer, **added)],
        lines={"type": "array", "items": line}, either=["null", "int", "string"], **added)
    with open("sale.avsc", "w") as file:
        json.dump(schema, file)
    for topic in TOPICS:
        moldau("schema", "add", topic + "-value", "sale.avsc")


def produce(count, **added):
    global produced
    lines = "".join(f"k{n % KEYS}|" + json.dumps({
        "id": n, "small": -n, "ratio": n + 0.1, "paid": n % 2 == 0, "item": f"čaj {n}", "photo": "AP8=",
        "total": n + 0.25, "large": n * 1000 + 0.0625, "huge": -n - 0.5,
        "at": f"2026-01-0{2 + n % 2}T03:04:{n % 60:02}.678Z", "wall": f"1969-12-31T23:59:{n % 60:02}.000001",
        "day": f"1500-01-{n % 28 + 1:02}", "address": None if n % 5 == 0 else {"floor": n, **added},
        "lines": [{"count": n, "marks": {"č": "AP8="}, **added}] * (n % 3), "either": "x" if n % 2 else None,
        **added}) + "\n" for n in range(produced, produced + count))
    produced += count
    for topic in TOPICS:
        moldau("produce", topic, "--encode", "-f", r"%k|%v\n", text=lines)


def write(*options, topics=TOPICS, status=0):
    return moldau("table", "run", *topics, "--to", "lake", "--until-caught-up", *options, status=status)


def comparable(rows):
    """PyIceberg shows a null list of structs as an empty one."""
    return sorted(({**row, "lines": row["lines"] or []} for row in rows), key=lambda row: row["_offset"])


def compare(step, filters=()):
    for topic, mode in TOPICS.items():
        ours = comparable(pickle.loads(subprocess.check_output([PYICEBERG, "-c", READER, "lake/" + topic])))
        theirs = comparable(spark.table("lake." + topic).toArrow().to_pylist(maps_as_pydicts="strict"))
        assert ours == theirs, (step, topic, [pair for pair in zip(ours, theirs) if pair[0] != pair[1]][:1])
        good = [row for row in ours if row["_error"] is None]
        assert len(ours) - len(good) == 1, (step, topic, [row["_error"] for row in ours])
        first = 0 if mode == "append" else produced - KEYS
        assert [row["id"] for row in good] == list(range(first, produced)), (step, topic)
        for condition in filters:
            found = spark.sql(f"select id from lake.{topic} where {condition}").collect()
            wanted = [row["id"] for row in good if FILTERS[condition](row)]
            assert wanted and sorted(row.id for row in found) == wanted, (step, topic, condition)
    print("Spark agrees", step, flush=True)


def call(procedure, topic, more=""):
    return spark.sql(f"call lake.system.{procedure}(table => '{topic}'{more})").collect()


def stops(cause, topic="every"):
    output = write(topics=[topic], status=1)
    assert cause in output, output
    print("The table stops:", output, flush=True)


def reads_both_modes():
    for topic in TOPICS:
        moldau("topic", "create", topic, "-p", "1")
    register(is_wide=False)
    produce(30)
    for topic in TOPICS:
        moldau("produce", topic, "-f", r"%k|%v\n", text="bad|junk\n")
    write(topics=["every"])
    write("--mode", "latest", "--partition-by", "day(at)", topics=["last"])
    register(is_wide=True)
    produce(10, note="new")
    write()
    assert spark.table("lake.last.partitions").count() == 3
    assert delete_files()
    compare("after a change of the schema", FILTERS)


def delete_files():
    return {row.file_path for row in spark.table("lake.last.delete_files").collect()}


def goes_on_after_its_delete_files_were_rewritten():
    ours = delete_files()
    call("rewrite_position_delete_files", "last", ", options => map('rewrite-all', 'true')")
    assert delete_files() and not ours & delete_files()
    produce(2, note="between")
    write()
    compare("after its rewrite of the delete files")


def goes_on_after_upkeep():
    for topic in TOPICS:
        rewritten = call("rewrite_data_files", topic, ", options => map('rewrite-all', 'true')")
        assert rewritten[0].rewritten_data_files_count > 0
        call("rewrite_manifests", topic)
        call("expire_snapshots", topic, ", older_than => timestamp '2999-01-01 00:00:00'")
        spark.sql(f"alter table lake.{topic} alter column item comment 'What was sold'")
    compare("after its own upkeep")
    sparks_files = data_files()
    for _ in range(7):
        produce(4, note="later")
        write()
    write("--keep-snapshots", "1s")
    assert not sparks_files & data_files(), "Spark's files were neither merged nor rewritten"
    compare("after its files were merged and rewritten")


def data_files():
    """The row without a day is alone in its partition, and its file has no reason to change."""
    return {row.file_path for topic in TOPICS
            for row in spark.sql(f"select * from lake.{topic}.data_files where record_count > 1").collect()}


def stops_at_foreign_changes():
    spark.sql("alter table lake.every add column extra int")
    stops("changed the table's columns")
    spark.sql("alter table lake.every drop column extra")
    before = spark.table("lake.every.refs").first().snapshot_id
    produce(1, note="last")
    write()
    after = spark.table("lake.every.refs").first().snapshot_id
    call("rollback_to_snapshot", "every", f", snapshot_id => {before}")
    stops("rolled the table back")
    call("set_current_snapshot", "every", f", snapshot_id => {after}")
    write()
    compare("after its changes were undone")
    spark.sql("delete from lake.every where id = 3")
    stops("changed the table's rows")
    moldau("table", "resume", "every", "--to", "lake")
    produce(1, note="resumed")
    write()
    ids = sorted(row.id for row in spark.sql("select id from lake.every where _error is null").collect())
    assert ids == [n for n in range(produced) if n != 3], ids


def stops_at_foreign_delete_files():
    deleted = produced - KEYS + 5
    spark.sql("alter table lake.last set tblproperties ('write.delete.mode' = 'merge-on-read')")
    spark.sql(f"delete from lake.last where id = {deleted}")
    stops("changed the table's rows", "last")
    moldau("table", "resume", "last", "--to", "lake")
    produce(1, note="resumed")
    write()
    ids = sorted(row.id for row in spark.sql("select id from lake.last where _error is null").collect())
    assert ids == [n for n in range(produced - KEYS, produced) if n != deleted], ids


print("Spark has started.", flush=True)
reads_both_modes()
goes_on_after_its_delete_files_were_rewritten()
goes_on_after_upkeep()
stops_at_foreign_changes()
stops_at_foreign_delete_files()
print("All steps have passed.")
