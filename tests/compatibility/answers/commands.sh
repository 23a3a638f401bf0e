# The commands that the lines of questions.txt use.
set -o pipefail

# shellcheck source=tests/compatibility/command-server.sh
. "${BASH_SOURCE[0]%/*}/../command-server.sh"

moldau() { run_command "$@"; }

kafka() { moldau "kafka-$1" --bootstrap-server "$MOLDAU_BROKERS" "${@:2}"; } # TOOL ARGUMENT...

# Runs a command whose output is a sentence for people, so that only its status counts.
quietly() { "$@" > /dev/null; }

records() { moldau consume "$1" --from-beginning --exit "${@:2}"; } # TOPIC [OPTION...]

matching() { records "$1" --where "$2" -f '%o\n' | xargs; } # TOPIC CONDITION

sql() { moldau sql "$1" -o json; } # QUERY

parquet() { moldau sql "$1" --file "$$.parquet" > /dev/null && moldau parquet "$$.parquet"; } # QUERY

# Creates a topic with one partition, and writes to it.
fill() { # TOPIC ARGUMENT_OF_PRODUCE...
  quietly moldau topic create "$1" -p 1 < /dev/null && quietly moldau produce "$@"
}

# Writes to a new topic, and prints what it then holds.
import() { fill "import-$$" "$@" && records "import-$$" -f '%d %k %v\n'; } # ARGUMENT_OF_PRODUCE...

import_decoded() { fill "import-$$" "$@" && records "import-$$" --decode; } # ARGUMENT_OF_PRODUCE...

# Prints the status, the content type and the body. An error's message is for people, so only its code is printed.
http() { # METHOD URL [BODY [CONTENT_TYPE]]
  local head body=$SCRATCH/body
  : > "$body"
  head=$(curl -sg -m 60 -X "$1" "$2" -H "Content-Type: ${4:-application/json}" ${3:+--data-binary "$3"} -o "$body" \
    -w '%{http_code} %{content_type}') || return
  echo "$head"
  if ((${head%% *} < 400)); then cat "$body"; else grep -oE '"error_code": ?[0-9]+' "$body"; return 22; fi
}
