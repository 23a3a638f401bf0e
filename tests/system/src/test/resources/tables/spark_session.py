"""Starts Spark on this machine, with the tables of a directory as the catalog `lake`.

As a program, it answers queries. The arguments are the directory, and a JSON file with the SQL for each result's file.
"""
import json
import os
import sys

import pyarrow as pa
from pyspark.sql import SparkSession


def start(lake):
    os.environ.update(JAVA_HOME=os.path.join(sys.prefix, "lib/jvm"), SPARK_LOCAL_IP="127.0.0.1",
                      PYSPARK_PYTHON=sys.executable, JAVA_TOOL_OPTIONS="-XX:TieredStopAtLevel=1")
    return (SparkSession.builder.master("local[1]")
            .config("spark.driver.extraClassPath", os.environ["SPARK_ICEBERG_JAR"])
            .config("spark.sql.extensions", "org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions")
            .config("spark.sql.catalog.lake", "org.apache.iceberg.spark.SparkCatalog")
            .config("spark.sql.catalog.lake.type", "hadoop")
            .config("spark.sql.catalog.lake.warehouse", os.path.abspath(lake))
            .config("spark.sql.catalog.lake.cache-enabled", "false")
            .config("spark.driver.bindAddress", "127.0.0.1").config("spark.driver.host", "127.0.0.1")
            .config("spark.ui.enabled", "false").config("spark.sql.session.timeZone", "UTC")
            .config("spark.sql.shuffle.partitions", "1").getOrCreate())


if __name__ == "__main__":
    spark = start(sys.argv[1])
    with open(sys.argv[2]) as queries:
        for result, sql in json.load(queries).items():
            rows = spark.sql(sql).toArrow()
            with pa.ipc.new_file(result, rows.schema) as file:
                file.write_table(rows)
