# Sourced by `try`: the three nodes of dist/compose/compose.yaml, with the variables and the health check that Docker
# Compose reads from it. Each runs from the unpacked image, at a loopback address of its own. No port is published.

compose() {
  local config service variables check nodes=() logs=() n
  # shellcheck disable=SC2034 # The function eventually writes there.
  WORK=$SCRATCH/$TRIAL
  config=$(CONSOLE_PASSWORD=sesame docker-compose -f "$CLONE/dist/compose/compose.yaml" config --format json)
  read_image
  for n in 1 2 3; do
    service=moldau-$n
    new_container "$service"
    printf '127.0.2.%s moldau-%s\n' 1 1 2 2 3 3 >> "$ROOT/etc/hosts"
    mapfile -t variables < <(jq -r --arg it "$service" '.services[$it].environment | to_entries[] | "\(.key)=\(.value)"' <<< "$config")
    spawn "${variables[@]}" "${IMAGE_COMMAND[@]}"
    nodes+=("$NODE") logs+=("$LOG")
    # The nodes share one network here, so the first must have the console's port before the others look for one.
    [ $n != 1 ] || await_line 'The console is at'
  done
  for n in 1 2 3; do
    check=$(jq -r --arg it moldau-$n '.services[$it].healthcheck.test[1] | gsub("\\$\\$"; "$")' <<< "$config")
    hostname moldau-$n
    eventually "node $n is healthy" inside sh -c "$check"
  done
  round_trip -b moldau-1:19092
  moldau cluster status -b moldau-2:19092 | grep '3 of 3 nodes run' > /dev/null || fail "the nodes are not one cluster"
  NODE=${nodes[0]} LOG=${logs[0]} console_needs_password sesame
  for n in 2 1 0; do
    kill "${nodes[n]}"
    wait "${nodes[n]}" || grep -q 'shut down completed' "${logs[n]}" || fail "node $((n + 1)) did not stop cleanly"
  done
  echo "three nodes form one cluster, pass their health checks, and serve the console with its password"
}
