# Sourced by `try`: a Kubernetes cluster. The API server, the controllers and the scheduler are the real ones.
# kubelet.py runs each pod on a host of its own. Everything lives in the directory WORK, and ends with the trial's
# namespaces.

# The trial's own network routes between the pods, and has the API server and the name server at this address.
ROUTER=10.244.255.254

# A sandbox may allow namespaces, and still lack virtual cables or keep /proc/sys read-only.
can_route() { unshare -n sh -c 'echo 1 > /proc/sys/net/ipv4/ip_forward && ip link add one type veth peer name two'; }

start_router() {
  ip address add $ROUTER dev lo
  ip route add blackhole default
  echo 1 > /proc/sys/net/ipv4/ip_forward
}

# As `inside`, on a host beside the pods.
as_application() {
  local entry
  mapfile -t entry < "$WORK/application-host"
  "${entry[@]}" chroot --userspec="$USER_IDS" "$ROOT" /usr/bin/env -i "${VARIABLES[@]}" "$@"
}

issue_certificate() { # name, subject, alternative names
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 100 -subj "$2" -addext "subjectAltName=$3" \
    -addext basicConstraints=CA:FALSE -CA "$WORK/ca.crt" -CAkey "$WORK/ca.key" -keyout "$WORK/$1.key" -out "$WORK/$1.crt" 2> /dev/null
}

# Repeats a command until it succeeds. The limit only ends a trial that has failed.
eventually() { # what is awaited, command...
  local what=$1 end=$((SECONDS + 300))
  shift
  until "$@" > "$WORK/awaited" 2>&1; do
    ((SECONDS < end)) || fail "waited in vain until $what: $(tail -5 "$WORK/awaited")"
    sleep 0.5
  done
}

start_kubernetes() {
  local token
  start_router
  token=$(openssl rand -hex 16)
  echo "$token" > "$WORK/token"
  echo "$token,admin,admin,system:masters" > "$WORK/tokens.csv"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 100 -subj /CN=ca \
    -addext keyUsage=keyCertSign -keyout "$WORK/ca.key" -out "$WORK/ca.crt" 2> /dev/null
  issue_certificate api /CN=api IP:$ROUTER
  openssl pkey -in "$WORK/api.key" -pubout -out "$WORK/api.pub"
  export KUBECONFIG=$WORK/kubeconfig HOME=$WORK NO_PROXY=$ROUTER
  install -m 600 /dev/stdin "$KUBECONFIG" <<END
{"apiVersion": "v1", "kind": "Config", "current-context": "it",
 "clusters": [{"name": "it", "cluster": {"server": "https://$ROUTER:6443", "certificate-authority": "$WORK/ca.crt"}}],
 "users": [{"name": "it", "user": {"token": "$token"}}],
 "contexts": [{"name": "it", "context": {"cluster": "it", "user": "it"}}]}
END

  etcd --data-dir "$WORK/etcd" --heartbeat-interval 20 --election-timeout 200 > "$WORK/etcd.log" 2>&1 &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address $ROUTER --advertise-address $ROUTER \
    --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24 --authorization-mode RBAC \
    --token-auth-file "$WORK/tokens.csv" --tls-cert-file "$WORK/api.crt" --tls-private-key-file "$WORK/api.key" \
    --service-account-issuer https://$ROUTER:6443 --service-account-key-file "$WORK/api.pub" \
    --service-account-signing-key-file "$WORK/api.key" --disable-admission-plugins TaintNodesByCondition \
    --enable-priority-and-fairness=false --watch-cache=false > "$WORK/apiserver.log" 2>&1 &
  eventually "the API server is ready" kubectl get --raw /readyz
  local controllers=statefulset,job,disruption,garbagecollector,serviceaccount,root-ca-cert-publisher
  kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false --root-ca-file "$WORK/ca.crt" \
    --controllers "$controllers,persistentvolume-binder,pvc-protection" > "$WORK/manager.log" 2>&1 &
  kube-scheduler --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false > "$WORK/scheduler.log" 2>&1 &
  { ROUTER=$ROUTER python3 -B "$HERE/kubelet.py" 6443 "$WORK" "$ROOT" "$WORK" "${VARIABLES[@]}" || kill $$; } \
    > "$WORK/kubelet.log" 2>&1 &
  machines | kubectl create --validate=false -f - > /dev/null
}

# Four machines in three zones, volumes for them, and the type that the Prometheus Operator would define. The namespace
# rejects pods that do not meet the strictest Pod Security Standard.
machines() {
  jq -n '
    (["a-1", "a-2", "b-1", "c-1"][] | {apiVersion: "v1", kind: "Node",
      metadata: {name: ., labels: {"kubernetes.io/hostname": ., "topology.kubernetes.io/zone": .[:1]}},
      status: {allocatable: {cpu: "8", memory: "16Gi", pods: "20"}}}),
    (range(8) | {apiVersion: "v1", kind: "PersistentVolume", metadata: {name: "volume-\(.)"},
      spec: {capacity: {storage: "20Gi"}, accessModes: ["ReadWriteOnce"], hostPath: {path: "/unused"}}}),
    {apiVersion: "v1", kind: "Namespace",
      metadata: {name: "kafka", labels: {"pod-security.kubernetes.io/enforce": "restricted"}}},
    {apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition",
      metadata: {name: "servicemonitors.monitoring.coreos.com"},
      spec: {group: "monitoring.coreos.com", scope: "Namespaced", names: {plural: "servicemonitors", kind: "ServiceMonitor"},
        versions: [{name: "v1", served: true, storage: true,
          schema: {openAPIV3Schema: {type: "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}'
}
