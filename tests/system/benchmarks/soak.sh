#!/usr/bin/env bash
# Upgrades three nodes from the previous release under load, with one fault after another, and then checks the records,
# the logs and the nodes' resources. It needs Linux, and exits with status 1 if a goal is missed.
#
#   tests/system/benchmarks/soak.sh PREVIOUS [MINUTES [SECONDS [SEED]]]
#
# PREVIOUS is a built clone or an unpacked package. The defaults are 60 minutes, a fault every 60 seconds, and seed 1.
# With an even seed, the cluster begins with a generated past.
set -eu
if [ $# -lt 1 ] || [ $# -gt 4 ] || [ ! -x "$1/moldau" ]; then
  echo "usage: $0 PREVIOUS [MINUTES [SECONDS [SEED]]], where the directory PREVIOUS has the script moldau" >&2
  exit 2
fi
previous=$(cd -P "$1" && pwd)
MOLDAU_HOME=$(cd -P "$(dirname "$0")/../../.." && pwd)
cd "$MOLDAU_HOME"
# shellcheck source=bin/launch.sh
. bin/launch.sh
find_jdk
find_lib

target=tests/system/target
if [ ! -e $target/test.classpath ] \
    || [ -n "$(find tests/system/src/test/java "$LIB/.built" -newer $target/test.classpath -print -quit)" ]; then
  JAVA_HOME=$JDK mvn -B -ntp -q -pl tests/system -am -DskipTests package dependency:build-classpath \
    -Dmdep.outputFile=target/test.classpath -Dmdep.regenerateFile=true
fi

# The nodes inherit these. Without the optimizing compiler, a restart costs little CPU and memory levels off early.
export KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS--Xmx256m} KAFKA_OPTS=${KAFKA_OPTS--XX:TieredStopAtLevel=1}
export AWS_EC2_METADATA_DISABLED=true
exec "$JDK/bin/java" -ea -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \
  --sun-misc-unsafe-memory-access=allow -cp "$target/test-classes:$(cat $target/test.classpath)" \
  moldau.trials.soak.Soak "$(mktemp -dut moldau-soak.XXXXXX)" "$MOLDAU_HOME" "$previous" "${2:-60}" "${3:-60}" "${4:-1}"
