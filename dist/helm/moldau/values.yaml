image:
  # Moldau publishes no image. Push the one that you built to your own registry.
  repository: moldau
  # The default is the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # The names of Secrets.
  pullSecrets: []

# The number of pods. Each one is a broker. Change it with `helm upgrade`, which drains the brokers that go.
replicas: 3
# The first pods are also controllers. An odd number, which cannot change later.
controllers: 3
# For new topics, including the internal ones. Without them, a topic has a replica for each broker, up to three, and
# needs two in sync if it has three.
replicationFactor:
minInSyncReplicas:
# By default, a new cluster draws its own id. It cannot change later.
clusterId: ""
clusterDomain: cluster.local

# Further settings of all nodes, as in server.properties, such as `log.retention.hours: 72`. A Secret holds them.
config: {}

racks:
  # The label of Kubernetes nodes that becomes broker.rack, such as topology.kubernetes.io/zone. Without one,
  # each machine is a rack.
  nodeLabel: ""
  # The installation is refused if the nodes have fewer different values of that label.
  minimum: 3

# How clients connect: SASL_SSL with passwords and ACLs, or SSL or PLAINTEXT, which let every pod read and delete all
# data. By default, a new installation has SASL_SSL, and an existing one keeps its protocol. An upgrade cannot turn TLS
# on or off.
securityProtocol: ""
# A Job generates the certificate, the admin's password and the other credentials that no value names. It needs a Role.
generateSecrets: true

tls:
  # A Secret with tls.crt, tls.key (PKCS#8) and ca.crt, in place of the generated one. It encrypts all listeners, and
  # nodes authenticate each other with it.
  secretName: ""

users:
  # A Secret with one key for each user, whose value is the password, in place of the generated user admin.
  secretName: ""
  # These users need no ACLs.
  superUsers: [admin]

networkPolicy:
  # true, false, or auto for a cluster that has SASL_SSL or names its clients below.
  enabled: auto
  # Who may reach the port of clients and the schema registry, as in the list `from` of a NetworkPolicy. The default is
  # everybody.
  clients: []
  # Who may reach the metrics. The default is the pods of all namespaces with app.kubernetes.io/name=prometheus.
  monitoring: []

apply:
  # A ConfigMap with a file for `moldau apply`, and with the schemas that it names. The file is applied after each
  # installation, upgrade and rollback.
  configMapName: ""
  file: cluster.yaml
  # A Secret whose keys the file can name as /etc/moldau/passwords/KEY.
  secretName: ""
  # The options --prune and --allow-data-loss.
  prune: false
  allowDataLoss: false

external:
  # Gives each broker a LoadBalancer Service, which it advertises as POD.DOMAIN:9094. Needs SASL_SSL.
  domain: ""
  annotations: {}

schemaRegistry:
  # Serves the schema registry on port 8081. It does not work with the protocol SSL.
  enabled: false

console:
  # Serves the web console by HTTPS on port 9080 of the Service. Needs SASL_SSL.
  enabled: false
  # The addresses or networks of the Ingress controller's pods. The audit log and ACLs then see the callers behind them.
  trustedProxies: []
  ingress:
    # Creates an Ingress for this host name.
    host: ""
    className: ""
    # A Secret with the certificate for that name. Without one, the controller uses its default.
    tlsSecretName: ""
    annotations: {}

signOn:
  # The URL of an OpenID Connect provider, whose tokens clients can then use. Needs SASL_SSL.
  issuer: ""
  extraIssuers: []
  # Tokens must name this audience.
  audience: ""
  userClaim: sub
  groupsClaim: groups
  # A Secret with the key ca.crt, if the provider's certificate is from a private CA.
  caSecretName: ""
  # The console's client at the provider, and a Secret with the key client-secret.
  clientId: ""
  secretName: ""
  scope: openid
  # Further parameters for the provider, as in audience=kafka.
  parameters: ""
  # Where browsers reach the console. The default is the address of the Ingress.
  consoleUrl: ""

audit:
  # Writes an audit log to /var/lib/kafka/data/audit on each pod's volume.
  enabled: false
  fileMiB: 100
  files: 10
  # Refuses changes while the audit log cannot be written.
  required: false

# Writers that keep topics as Iceberg tables, by their names. Each is a Deployment of `moldau table run`.
tables: {}
#  lake:
#    topics: [orders]
#    # s3://bucket/prefix, the URL of an Iceberg REST catalog, or the directory at which `volume` is mounted.
#    place: /lake
#    volume: {persistentVolumeClaim: {claimName: lake}}
#    mode: append
#    extraArgs: [--interval, 5m]
#    # A Secret with the key store.properties, for --store-config.
#    storeConfigSecretName: ""
#    # A Secret whose keys become variables, such as AWS_ACCESS_KEY_ID.
#    envSecretName: ""
#    serviceAccountName: ""
#    # The option --memory follows the limit.
#    resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 1Gi}}

persistence:
  # Neither value can change later, but you can enlarge the claims themselves.
  size: 20Gi
  storageClass: ""

# For an installation on claims that were made from snapshots of another's volumes. The values can stay afterwards.
restore:
  # The cluster keeps its id and its names. Give each such restore another name, such as the date of the snapshots.
  inPlace: ""
  # The volumes become a separate cluster with this id, from `kafka-storage.sh random-uuid`.
  newClusterId: ""
  # Confirms that `config` names a copy of the original's bucket, and not that bucket.
  ownRemoteStorage: false

# The node sizes its heap by the memory limit.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

# The pods of the Jobs that run around each change.
hooks:
  # By default, they are those above, but at most 100m CPU and 256Mi as requests, and 1 CPU and 512Mi as limits.
  resources: {}
  # The Jobs take neither of these two from the nodes.
  affinity: {}
  podAnnotations: {}
  # These are added to the nodes' labels, and override them.
  podLabels: {}

probes:
  periodSeconds: 5
  # How long a node may take to open its log directories.
  startupSeconds: 1800

# How long a pod that is asked to stop waits until the cluster can spare it. 0 turns the wait off.
stopWaitSeconds: 300

serviceMonitor:
  # Needs the Prometheus Operator.
  enabled: false
  interval: 30s
  labels: {}

serviceAccount:
  # For example, the cloud role with which nodes reach remote storage.
  annotations: {}

podAnnotations: {}
podLabels: {}
# Whether the platform assigns the user and the groups in place of the 1000 below: true, false, or auto for OpenShift.
assignedUser: auto
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
nodeSelector: {}
tolerations: []
affinity: {}
# DoNotSchedule keeps a pod pending while the emptiest machine has no room. ScheduleAnyway lets it join another node's.
whenUnevenlySpread: DoNotSchedule
priorityClassName: ""

# KAFKA_* variables are settings too. Use them for values from Secrets.
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []
