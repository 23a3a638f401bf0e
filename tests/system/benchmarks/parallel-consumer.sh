#!/usr/bin/env bash
# Runs examples/ParallelSpeedup.java against a node of its own.
#
#   tests/system/benchmarks/parallel-consumer.sh [PORT]
set -euo pipefail
# shellcheck source=tests/system/benchmarks/lone-node.sh
. "$(dirname "$0")/lone-node.sh" "${1:-19700}"

"$moldau" run "$root/examples/ParallelSpeedup.java" "$MOLDAU_BROKERS"
