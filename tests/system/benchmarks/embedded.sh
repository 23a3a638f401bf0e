#!/usr/bin/env bash
# Runs one small test 20 times with each embedded broker: Moldau's and Apache Kafka's, each also under Spring.
set -euo pipefail
cd "$(dirname "$0")/../../.."
MOLDAU_HOME=$PWD
# shellcheck source=bin/launch.sh
. bin/launch.sh
find_jdk
module=libraries/embedded
mvn -B -ntp -q -pl $module -am package -DskipTests dependency:build-classpath -Dmdep.outputFile=target/classpath
for make in moldau apache moldau-spring spring; do
  "$JDK/bin/java" -cp "$module/target/classes:$(cat $module/target/classpath)" \
    $module/src/race/EmbeddedRace.java $make 20 | tail -1
done
