#!/usr/bin/env bash
# Groups JSON records by a field with `moldau sql`, and with `moldau consume` and jq. Needs jq and GNU time.
#
#   tests/system/benchmarks/sql.sh [RECORDS [PORT]]
set -euo pipefail
records=${1:-10000000}
# shellcheck source=tests/system/benchmarks/lone-node.sh
. "$(dirname "$0")/lone-node.sh" "${2:-19700}"

"$moldau" topic create orders -p 4 > /dev/null
awk -v count="$records" 'BEGIN {
  split("DE FR US JP BR IN CZ", countries)
  for (i = 0; i < count; i++) {
    printf "{\"id\":%d,\"customer\":\"customer-%d\",\"total\":%d.%02d,\"country\":\"%s\",\"paid\":true}\n",
      i, i % 99991, i % 500, i % 100, countries[i % 7 + 1]
  }
}' | "$moldau" produce orders

timed() { /usr/bin/time -f "$1: %e s, CPU %U s + %S s, peak memory %M KB" "${@:2}"; }
# The first query of an installation unpacks DuckDB.
"$moldau" sql 'select 1' > /dev/null
for _ in 1 2 3 4 5; do
  timed 'moldau sql' "$moldau" sql 'select country, count(*) from orders group by 1 order by 1' -o csv > sql.csv
done
# shellcheck disable=SC2016
timed 'consume | jq' bash -c '"$0" consume orders --from-beginning --exit | jq -r .country | sort | uniq -c' \
  "$moldau" > jq.txt
diff <(tail -n +2 sql.csv) <(awk '{ print $2 "," $1 }' jq.txt)
