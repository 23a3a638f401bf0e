#!/usr/bin/env bash
# Reads Avro records three times: `sum` adds up a field of Debezium's changes with `moldau sql`, and `search` looks for
# one key with `moldau consume --where`. PREVIOUS can name the directory of a built earlier release, which then takes
# turns with this one. Needs GNU time.
#
#   tests/system/benchmarks/schemas.sh sum|search [RECORDS [PORT]]
set -euo pipefail
case ${1:-} in
  sum)
    topic=changes records=${2:-1000000}
    words=(sql 'select sum(after.total) as total from changes' -o csv)
    expected=$(awk -v count="$records" 'BEGIN { for (i = 0; i < count; i++) sum += i % 50000; printf "%.2f", sum / 100 }')
    ;;
  search)
    topic=payments records=${2:-10000000}
    expected=order-$((records - 1))
    words=(consume payments --from-beginning --exit --where "key = '$expected'" -f '%k\n')
    ;;
  *) echo "usage: $0 sum|search [RECORDS [PORT]]" >&2; exit 2 ;;
esac
# shellcheck source=tests/system/benchmarks/lone-node.sh
. "$(dirname "$0")/lone-node.sh" "${3:-19700}"

"$moldau" topic create "$topic" -p 12 > /dev/null
"$moldau" schema add "$topic-value" "$root/tests/system/benchmarks/$topic.avsc" > /dev/null
# The first schema of a new cluster has the id 1.
"$moldau" run "$root/tests/system/benchmarks/SchemaLoad.java" "$MOLDAU_BROKERS" "$topic" 1 "$records"

commands=("$moldau" ${PREVIOUS:+"$PREVIOUS/moldau"})
# The first query of an installation unpacks DuckDB.
for each in "${commands[@]}"; do "$each" sql 'select 1' > /dev/null; done
for _ in 1 2 3; do
  for each in "${commands[@]}"; do
    /usr/bin/time -f "$1 by $each: %e s, CPU %U s + %S s, peak memory %M KB" "$each" "${words[@]}" > result
    diff <(tail -n 1 result) <(echo "$expected")
  done
done
