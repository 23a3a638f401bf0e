"""Reads Iceberg tables with PyIceberg, and prints one JSON object with the rows, offsets and counts of each.

The rows are ordered by partition and offset, and lack their null fields. A cell names its kind, as in "int 7". The
text of an error becomes `true`. The program fails if a file is missing that any snapshot names.
"""
import argparse
import datetime
import json
import os
import re
import struct
import sys
import time

import pyarrow as pa
from pyarrow import fs
from pyiceberg.catalog.rest import RestCatalog
from pyiceberg.io import pyarrow as iceberg_arrow
from pyiceberg.io.pyarrow import ArrowProjectionVisitor
from pyiceberg.table import StaticTable

EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.timezone.utc)
VERSION = re.compile(r"v(\d+)\.metadata\.json")
PATIENCE_SECONDS = 120


def keeping_nulls(project):
    """PyIceberg 0.11 reads a null list or map of structs as an empty one, which would hide that fault in a writer."""
    def corrected(visitor, kind, stored, *parts):
        found = project(visitor, kind, stored, *parts)
        if found is None or found.null_count == stored.null_count:
            return found
        # Arrow's `take` would be simpler, but can abort the process on nested maps.
        validity = pa.array([False] * found.offset + stored.is_valid().to_pylist(), pa.bool_()).buffers()[1]
        return pa.Array.from_buffers(found.type, len(found), [validity, found.buffers()[1]], offset=found.offset,
                                     children=[found.values])
    return corrected


def on_a_copy(project):
    """PyIceberg leaves out deleted rows with Arrow's `take`, after which a cast of a map aborts Arrow 25.

    `take` gives the keys a bitmap of nulls without a count. A serialized batch has no bitmap where nothing is null.
    """
    def corrected(wanted, stored, batch, **options):
        return project(wanted, stored, pa.ipc.read_record_batch(batch.serialize(), batch.schema), **options)
    return corrected


iceberg_arrow._to_requested_schema = on_a_copy(iceberg_arrow._to_requested_schema)
ArrowProjectionVisitor.list = keeping_nulls(ArrowProjectionVisitor.list)
ArrowProjectionVisitor.map = keeping_nulls(ArrowProjectionVisitor.map)


def cell(kind, value):
    if value is None or isinstance(value, (bool, str)):
        return value
    if pa.types.is_struct(kind):
        return {each.name: cell(each.type, value[each.name]) for each in kind if value[each.name] is not None}
    if pa.types.is_map(kind):
        return [[key, cell(kind.item_type, item)] for key, item in sorted(value, key=lambda entry: entry[0])]
    if isinstance(value, list):
        return [cell(kind.value_type, each) for each in value]
    if pa.types.is_floating(kind):
        return "real %d" % struct.unpack("q", struct.pack("d", value))
    if pa.types.is_timestamp(kind):
        return "time %d" % ((value - EPOCH) // datetime.timedelta(microseconds=1))
    if pa.types.is_decimal(kind):
        return f"decimal {value:f}"
    if pa.types.is_date(kind):
        return f"date {value}"
    return "bytes " + value.hex() if isinstance(value, bytes) else f"int {value}"


def content(table):
    found = table.scan().to_arrow()
    rows = sorted(found.to_pylist(), key=lambda row: (row["_topic_partition"], row["_offset"]))
    rows = [cell(pa.struct(found.schema), row) for row in rows]
    for row in rows:
        if "_error" in row:
            row["_error"] = bool(row["_error"])
    offsets = re.findall(r"(\d+)=(-?\d+)", table.properties["moldau.offsets"])
    return {"rows": rows, "offsets": {partition: int(offset) for partition, offset in offsets},
            "records": int(table.properties["moldau.records"]), "errors": int(table.properties["moldau.errors"])}


def named_files(table, snapshots):
    files = set()
    for snapshot in snapshots:
        files.add(snapshot.manifest_list)
        for manifest in snapshot.manifests(table.io):
            if manifest.manifest_path not in files:
                files.add(manifest.manifest_path)
                files.update(entry.data_file.file_path for entry in manifest.fetch_manifest_entry(table.io))
    return {os.path.basename(each) for each in files}


class Place:
    def __init__(self, location, s3):
        self.location = location
        self.settings = {}
        self.store = fs.LocalFileSystem()
        if s3:
            self.settings = {"s3.endpoint": s3[0], "s3.access-key-id": s3[1], "s3.secret-access-key": s3[2],
                             "s3.region": "us-east-1", "s3.resolve-region": "false"}
            self.store = fs.S3FileSystem(endpoint_override=s3[0], access_key=s3[1], secret_key=s3[2],
                                         region="us-east-1")
        self.catalog = RestCatalog("test", uri=location, **self.settings) if location.startswith("http") else None

    def files(self, folder):
        found = self.store.get_file_info(fs.FileSelector(re.sub(r"^s3://|^file:(//)?", "", folder), recursive=True))
        return {each.base_name for each in found if each.is_file}

    def newest(self, name):
        if self.catalog:
            return self.catalog.load_table(("kafka", name))
        folder = f"{self.location}/{name}/metadata"
        number = max(int(match[1]) for match in map(VERSION.fullmatch, self.files(folder)) if match)
        return StaticTable.from_metadata(f"{folder}/v{number}.metadata.json", self.settings)

    def as_users_do(self, name):
        if self.catalog:
            return self.newest(name)
        return StaticTable.from_metadata(f"{self.location}/{name}", self.settings)

    def disorder(self, name):
        """Says why a table is not yet as its writers must leave it, or returns None."""
        table = self.newest(name)
        if self.as_users_do(name).metadata_location != table.metadata_location:
            return "the hint is not the newest version"
        files = self.files(table.location())
        deleted_keys = {os.path.basename(each) for each in table.properties.get("moldau.deleted-keys", "").splitlines()}
        if deleted_keys - files:
            return f"these files of deleted keys are missing: {deleted_keys - files}"
        files -= deleted_keys
        current = named_files(table, [table.current_snapshot()])
        old_rows = {each for each in files if each.endswith(".parquet")} - current
        if old_rows:
            return f"these data files are left: {old_rows}"
        versions = {table.metadata_location} | {each.metadata_file for each in table.metadata.metadata_log}
        left = files - named_files(table, table.snapshots()) - set(map(os.path.basename, versions))
        left.discard("version-hint.text")
        return f"these files are left: {left}" if left else None

    def await_order(self, name, deadline):
        while True:
            try:
                disorder = self.disorder(name)
            except FileNotFoundError as missing:
                disorder = f"a file is missing: {missing}"
            if not disorder:
                return
            if time.monotonic() > deadline:
                sys.exit(f"{name}: {disorder}")
            time.sleep(1)

    def read(self, name):
        table = self.newest(name)
        try:
            missing = named_files(table, table.snapshots()) - self.files(table.location())
        except FileNotFoundError as error:
            missing = error
        if not missing:
            return content(table)
        # A sweep may have expired a snapshot meanwhile.
        if self.newest(name).metadata_location == table.metadata_location:
            sys.exit(f"{name} lacks {missing}")
        return self.read(name)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("place")
    parser.add_argument("tables", nargs="+")
    parser.add_argument("--s3", nargs=3, metavar=("ENDPOINT", "KEY", "SECRET"))
    parser.add_argument("--settled", action="store_true", help="wait until all files that are not needed are gone")
    given = parser.parse_args()
    place = Place(given.place, given.s3)
    deadline = time.monotonic() + PATIENCE_SECONDS
    for name in given.tables if given.settled else []:
        place.await_order(name, deadline)
    print(json.dumps({name: place.read(name) for name in given.tables}))


main()
