# Sourced by .ci/release-steps.sh: the steps that measure, and whose figures go into the manual.
# That file names the inputs: `headless`, `simulated` and `ci`.
# shellcheck disable=SC2154

# shellcheck source=.ci/release-pages.sh
. .ci/release-pages.sh

SCRIPTS=tests/system/benchmarks
TEST_OUTPUT=tests/system/target/surefire-reports

# The node runs in the test's JVM, which lacks the optimizing compiler unless it gets the launcher's options.
delayed_jobs() {
  local jvm="-Dsurefire.args='$JAVA_FLAGS -Dmoldau.checks=all -Xmx1g -XX:+UseSerialGC'"
  printed '^A (log|group) ' \
    ".ci/test system DelayedJobsTest -Djobs=200000 -Djobs.partitions=12 -Djobs.seconds=60 -Djobs.late.ms=2000 $jvm" \
    $TEST_OUTPUT/moldau.trials.node.DelayedJobsTest-output.txt
}

deployment() {
  printed ' MB on disk$|longest pause' \
    '.ci/test system StateBenchmark#deployment -Dkeys=1440000 -Dvalue.bytes=4096 -Dpartitions=12' \
    $TEST_OUTPUT/moldau.trials.streams.StateBenchmark-output.txt
}

embedded() { printed ': first start ' $SCRIPTS/embedded.sh; }

sql() { . .ci/install.sh && need jq && need /usr/bin/time time && printed 'peak memory' $SCRIPTS/sql.sh; }

parallel_consumer() { printed '^one at a time ' $SCRIPTS/parallel-consumer.sh; }

analytics() {
  . .ci/install.sh && install_browser && printed ' page views, .* imported after |^the (service|report) |^live heap: ' \
    ".ci/test system 'AccessLogImportTest#anImport*' -Danalytics.lines=1000000" \
    $TEST_OUTPUT/moldau.trials.analytics.AccessLogImportTest-output.txt
}

memory() { find_lib && train && printed ' MB resident$' "./moldau run $SCRIPTS/machine/MachineBenchmark.java load"; }

floors() { printed ' of CPU per ' "./moldau run $SCRIPTS/FloorBenchmark.java target"; }

simulated_cluster() { # BROKERS
  printed '^\|' "KAFKA_HEAP_OPTS='-Xmx10g -Xmn1g' ./moldau simulate scale --brokers $1 --partitions ${1}000 --restarts 1"
}

simulated_loops() { printed '^\|' './moldau simulate scale --clients 256 --loops 1,16'; }

failover() { ./moldau race --only failover --out "$RESULT" "$@"; }

failover_between_hosts() {
  . .ci/install.sh && install_network_tools && $SCRIPTS/failover-between-hosts.sh --without-peer --out "$RESULT"
}

cluster() { find_lib && train && ./moldau race --out "$RESULT" "$@"; }

# Short runs would also shorten the minute after a restart, so that load is a step of its own.
warm_cluster() {
  local load only=()
  for load in rate latency flush lz4 zstd backlog connections; do only+=(--only "cluster-$load"); done
  cluster "${only[@]}" --seconds 3
}

# This race first measures the highest rate, to take its own rate from it. The step `cluster` reports that figure.
restart() { cluster --only cluster-cold && sed -i '/1 KB records on 100 partitions: /d' "$RESULT/performance.md"; }

librdkafka() {
  . .ci/install.sh && install_librdkafka || return
  [ -z "${MOLDAU_LIBRDKAFKA:-}" ] || LD_LIBRARY_PATH=$MOLDAU_LIBRDKAFKA ./moldau race --only librdkafka --out "$RESULT"
}

mirror() {
  . .ci/install.sh && install_mirror_maker || return
  [ -z "${MOLDAU_PEERS:-}" ] || ./moldau race --quick --only mirror --kafka "$MOLDAU_PEERS" --out "$RESULT"
}

# The race measures starts too, so the caches for quick starts must be ready before it.
race() { . .ci/install.sh && find_rabbitmq && find_lib && train && ./moldau race --out "$RESULT"; }

benchmark delayed-jobs 'Delayed jobs' delayed_jobs "${headless[@]}" tests/system
benchmark deployment 'Deploying a Streams application' deployment "${headless[@]}" tests/system
benchmark embedded 'Embedded broker' embedded "${headless[@]}" $SCRIPTS libraries/embedded
benchmark sql-speed SQL sql "${headless[@]}" $SCRIPTS
benchmark parallel-consumer 'Parallel consumer' parallel_consumer "${headless[@]}" $SCRIPTS
benchmark analytics 'Web analytics' analytics "${product[@]}" "${ci[@]}" tests/system
benchmark memory 'Memory under load' memory "${headless[@]}" $SCRIPTS
benchmark floors 'Floors: the kernel and the JDK alone' floors "${headless[@]}" $SCRIPTS
for brokers in 10 50; do
  benchmark "scale-$brokers" "A simulated cluster of $brokers brokers" "simulated_cluster $brokers" "${simulated[@]}"
done
benchmark scale-loops 'Simulated event loops' simulated_loops "${simulated[@]}"
benchmark failover Failover failover "${headless[@]}"
benchmark failover-partitions 'Failover with many partitions' 'failover --partitions 3000 --without-peer' "${headless[@]}"
benchmark failover-hosts 'Failover between hosts' failover_between_hosts "${headless[@]}" $SCRIPTS
benchmark cluster 'Three nodes' warm_cluster "${headless[@]}"
benchmark restart 'Three nodes after a restart' restart "${headless[@]}" '@declare -f cluster'
benchmark librdkafka 'The client beside librdkafka' librdkafka "${headless[@]}" "${ci[@]}"
benchmark mirror 'A mirror beside MirrorMaker 2' mirror "${headless[@]}" "${ci[@]}" .ci/peers.xml
if step benchmarks race "${headless[@]}" "${ci[@]}" && has_report; then
  "$JDK/bin/java" .ci/RaceFigures.java "$RESULT/performance.md" docs/reference/benchmarks.md README.md \
    || not_written benchmarks
fi
