# Sourced with a port: starts a node there, in a new working directory. Both go when the script ends.

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
moldau=$root/moldau
export MOLDAU_BROKERS=127.0.0.1:$1
work=$(mktemp -d)
cd "$work" || exit 1

"$moldau" --port "$1" --set moldau.http.listeners= > node.out 2>&1 &
node=$!
trap 'kill "$node"; wait "$node" || true; rm -rf "$work"' EXIT
until grep -qs 'ready in' node.out; do kill -0 "$node"; sleep 0.2; done
