#!/usr/bin/env bash
# Runs the failover benchmarks with each node in a network namespace of its own, 2 ms from the other nodes. It needs
# root, and Debian's iproute2, nftables, vde-switch and vde-wirefilter. The machine's own network is not changed.
#
#   tests/system/benchmarks/failover-between-hosts.sh [OPTION of moldau race...]
#
# The namespaces reach no Maven repository. Run `moldau race` once before, or name Apache Kafka's jars with --kafka.
set -eu
moldau=$(cd -P "$(dirname "$0")/../../.." && pwd)/moldau
for program in ip nft vde_switch wirefilter; do
  command -v $program > /dev/null || { echo "$0: $program is not installed" >&2; exit 2; }
done
"$moldau" --version > /dev/null

prefix=moldau-$$ work=$(mktemp -d) made=()
hub=$prefix-hub

remove() {
  local name
  for name in "${made[@]}"; do
    ip netns pids "$name" | xargs -r kill -KILL 2> /dev/null || true
    ip netns delete "$name"
  done
  rm -rf "$work"
}
trap remove EXIT

add_namespace() { # NAME
  ip netns add "$1"
  made+=("$1")
  ip -n "$1" link set lo up
}

# Each node's link passes a filter that delays packets by 1 ms, because not every kernel has netem.
add_node() { # NUMBER
  add_namespace "$prefix-$1"
  ip -n "$hub" link add "node$1" type veth peer name eth0 netns "$prefix-$1"
  ip -n "$prefix-$1" address add "10.77.0.$1/24" dev eth0
  ip -n "$prefix-$1" link set eth0 up
  ip -n "$hub" link add "side$1" up type bridge
  ip -n "$hub" tuntap add "near$1" mode tap
  ip -n "$hub" tuntap add "far$1" mode tap
  ip -n "$hub" link set "node$1" master "side$1" up
  ip -n "$hub" link set "near$1" master "side$1" up
  ip -n "$hub" link set "far$1" master lan up
  ip netns exec "$hub" vde_switch --daemon --hub --tap "near$1" --sock "$work/$1" < /dev/null > "$work/$1.log" 2>&1
  ip netns exec "$hub" setsid -f sh -c "sleep infinity | wirefilter -v $work/$1:tap://far$1 -d 1" \
    < /dev/null >> "$work/$1.log" 2>&1
}

add_namespace "$hub"
ip -n "$hub" link add lan up type bridge
ip -n "$hub" address add 10.77.0.254/24 dev lan
options=()
for node in 1 2 3; do
  add_node $node
  options+=(--namespace "$prefix-$node=10.77.0.$node")
done
[[ " $* " == *" --only "* ]] || options+=(--only failover)
ip netns exec "$hub" "$moldau" race "${options[@]}" "$@"
