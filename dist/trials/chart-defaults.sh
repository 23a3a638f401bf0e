# Sourced by `try`: the Helm chart with no value but the image's registry, by the commands of the guide.

SERVICE=moldau.kafka.svc.cluster.local

chart_defaults() {
  start_cluster 1
  install_by_the_guide
  follow_guide 'Produce and consume'
  follow_guide 'Connect a client'
  follow_guide 'Add a user for an application'
  shop_reads_its_topic
  step "the guide's commands let an application in"
  refuse_a_stranger
  [ -z "$(k get role,rolebinding -o name)" ] || fail "the permissions of the Job that generates the Secrets have stayed"
  uninstall
  quietly bash -ec "$(printed sh "$GUIDE" 'Install a cluster' | sed '/^kubectl/d')"
  shop_reads_its_topic
  log_in ca.crt admin "$ADMIN_PASSWORD"
  reads_the_greeting
  step "after an uninstallation, a new installation has the same CA, passwords and records"
}

# The last command stays in the foreground.
install_by_the_guide() {
  local commands
  commands=$(printed sh "$GUIDE" 'Install a cluster')
  quietly bash -ec "$(sed '$d' <<< "$commands")"
  ADMIN_PASSWORD=$(tail -n 1 "$WORK/output")
  in_background port-forward bash -c "$(tail -n 1 <<< "$commands")"
  eventually "the console is served" curl -sfo /dev/null http://localhost:9080/login
  console_takes_only "$ADMIN_PASSWORD"
  step "the guide's commands install a cluster, and open its console"
}

reads_the_greeting() { [ "$(client -C -e -t greetings)" = hello ] || fail "a client with a login gets no record"; }

shop_reads_its_topic() {
  log_in ca.crt shop "$(< shop.password)"
  reads_the_greeting
}

stranger() { kubectl --namespace default exec -i stranger -- "$@"; }

stranger_reads() { # ADDRESS SETTINGS
  stranger tee /tmp/settings <<< "$2" > /dev/null
  stranger timeout 120 moldau consume greetings --from-beginning --exit -b "$1" --command-config /tmp/settings \
    -X default.api.timeout.ms=10000 -X request.timeout.ms=10000 < /dev/null 2>&1
}

# The pod knows the CA's certificate, which is no secret. With the admin's file, the same command gets the record.
refuse_a_stranger() {
  local node=moldau-0.$PODS tls port path
  quietly kubectl --namespace default run stranger --image "$(field_of moldau-0 '.spec.containers[0].image')" -- sleep 1d
  quietly kubectl --namespace default wait --for condition=Ready --timeout 5m pod/stranger
  stranger_reads $SERVICE:9092 "$(< client.properties)" | grep hello > /dev/null || fail "the admin's file does not work"
  tls=$(sed '/^sasl/d; s/=SASL_SSL/=SSL/' client.properties)
  {
    stranger_reads $SERVICE:9092 ''
    stranger_reads $SERVICE:9092 "$(sed 's/password="/&x/' client.properties)"
    for port in 9091 9092 9093; do stranger_reads "$node:$port" "$tls"; done
    for path in metrics health ready may-stop; do stranger wget -qO- "http://$node:9404/$path" 2>&1 < /dev/null; done
  } > "$WORK/stranger" || true
  ! grep -E 'hello|kafka_server|greetings-0' "$WORK/stranger" || fail "a pod without credentials has got that"
  [ "$(grep -c '^error.* M-' "$WORK/stranger")" = 5 ] || fail "not every attempt was refused: $(cat "$WORK/stranger")"
  ! stranger nc -z -w 5 "$node" 9080 < /dev/null 2> /dev/null || fail "the console can be reached from another pod"
  k get networkpolicy moldau > /dev/null
  # This proves that the logins alone have kept the pod out.
  stranger nc -z -w 5 "$node" 9093 < /dev/null || fail "something enforces the NetworkPolicy"
  step "a pod without credentials gets nothing, although this cluster does not enforce the NetworkPolicy"
}
