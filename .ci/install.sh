# Sourced by .ci/run: installs the programs of others that the tests use. A test whose program cannot be had is skipped.

CACHES=${XDG_CACHE_HOME:-$HOME/.cache}/moldau

missing() { echo "note: $1 cannot be had here; its tests will be skipped" | tee -a "${MISSING_LIST:-/dev/null}"; }

apt_get() {
  command -v apt-get > /dev/null || return
  [ -n "${apt_is_updated:-}" ] || { apt-get update -qq > /dev/null 2>&1; apt_is_updated=yes; }
  DEBIAN_FRONTEND=noninteractive apt-get -y -qq "$@" > /dev/null 2>&1
}

need() { # COMMAND [DEBIAN_PACKAGE]
  command -v "$1" > /dev/null || apt_get install "${2:-$1}"
  command -v "$1" > /dev/null || missing "$1"
}

provide() { # VARIABLE VALUE
  if [ -n "$2" ]; then export "$1=$2"; else unset "$1"; missing "$1"; fi
}

npm_modules() { # PACKAGE VERSION: prints the directory that holds the package
  local directory=$CACHES/npm/$1-$2
  command -v npm > /dev/null || return
  mkdir -p "$directory"
  [ -e "$directory/installed" ] || (cd "$directory" && echo '{"private":true}' > package.json \
    && npm install --no-audit --no-fund --silent "$1@$2" > npm.log 2>&1 && touch installed) || return
  echo "$directory/node_modules"
}

conda_programs() { # NAME PACKAGE...: prints the directory of the programs of these packages from conda-forge
  local directory=$CACHES/$1
  shift
  if [ "$(cat "$directory/packages" 2> /dev/null)" != "$*" ]; then
    command -v micromamba > /dev/null || return
    rm -rf "$directory"
    micromamba create -y -q -p "$directory" -c conda-forge "$@" >&2 || return
    echo "$*" > "$directory/packages"
  fi
  echo "$directory/bin"
}

python_with() { # NAME PACKAGE...: prints an interpreter that has these packages
  local programs
  programs=$(conda_programs "$@") && echo "$programs/python"
}

install_linters() {
  need shellcheck
  need flake8
  command -v actionlint > /dev/null && return
  local programs
  if programs=$(conda_programs actionlint actionlint); then PATH=$PATH:$programs; else missing actionlint; fi
}

# The trial runs with Debian's own Python, which has the package.
install_power_cuts() {
  need ip iproute2
  need mkfs.ext4 e2fsprogs
  /usr/bin/python3 -c 'import crc32c' 2> /dev/null || apt_get install python3-crc32c || missing python3-crc32c
}

install_clients() {
  local each
  for each in kcat curl zip unzip jq openssl python3 prometheus; do need $each; done
  need ip iproute2
  need nft nftables
  # Unlike the package dnsmasq, this one starts no service.
  need dnsmasq dnsmasq-base
  provide MOLDAU_KAFKAJS "$(npm_modules kafkajs 2.2.4)"
  provide MOLDAU_REGISTRY_JS "$(npm_modules @kafkajs/confluent-schema-registry 3.9.0)"
  provide MOLDAU_CONFLUENT_JS "$(npm_modules @confluentinc/schemaregistry 1.10.1)"
  provide MOLDAU_KAFKA_REST_JS "$(npm_modules kafka-rest 0.0.5)"
  provide MOLDAU_OIDC_PROVIDER "$(npm_modules oidc-provider 9.13.3)"
  # These are two environments, because aiokafka is built only for a Python that is too old for the current librdkafka.
  provide MOLDAU_CONFLUENT_PYTHON "$(python_with confluent-kafka 'python-confluent-kafka>=2.14' \
    fastavro protobuf libprotobuf googleapis-common-protos jsonschema httpx authlib cachetools attrs orjson)"
  provide MOLDAU_KAFKA_PYTHON "$(python_with kafka-python 'kafka-python>=2.3' 'aiokafka>=0.10')"
}

install_data_frames() {
  provide MOLDAU_DATA_FRAMES_PYTHON "$(python_with data-frames 'python-confluent-kafka>=2.14' pandas polars pydantic \
    fastavro protobuf libprotobuf googleapis-common-protos jsonschema httpx authlib cachetools attrs orjson)"
}

install_librdkafka() {
  local programs
  programs=$(conda_programs librdkafka 'librdkafka>=2.14')
  provide MOLDAU_LIBRDKAFKA "${programs:+${programs%/bin}/lib}"
}

find_rabbitmq() {
  # Debian's package would start a service, which would disturb the benchmarks.
  command -v rabbitmq-server > /dev/null || missing rabbitmq-server
}

install_mirror_maker() {
  provide MOLDAU_PEERS "$(rm -rf target/peers && mvn -B -ntp -q -f .ci/peers.xml >&2 && echo "$PWD/target/peers")"
}

install_zookeeper() { # RELEASE_OF_APACHE_KAFKA
  mvn -B -ntp -q -f tests/system/src/test/zookeeper "-Dkafka.version=$1" || missing "Apache Kafka $1"
}

install_serializers() {
  local each
  for each in apicurio2 apicurio3 confluent radar; do
    mvn -B -ntp -q -f tests/system/src/test/serializers -P$each compile || missing $each
  done
}

install_browser() {
  need chromium
  provide MOLDAU_PLAYWRIGHT "$(npm_modules playwright-core 1.64.1)"
  install_nginx
}

install_minio() {
  provide MOLDAU_MINIO "$(conda_programs minio minio-server minio-client)"
  install_nginx
}

install_nginx() {
  command -v nginx > /dev/null && return
  # Debian starts nginx when it is installed. The tests run their own, so only the program is unpacked.
  mkdir -p target/nginx
  (cd target/nginx && rm -f ./*.deb && apt_get download nginx && dpkg-deb -x nginx_*.deb .)
  PATH=$PATH:$PWD/target/nginx/usr/sbin
  nginx -v > /dev/null 2>&1 || missing nginx
}

install_connect() {
  local initdb directory=$PWD/tests/system/target/connect
  # Debian's package would start a service, so conda-forge's is the fallback. The test runs it as a user who cannot read
  # root's home directory.
  initdb=$(compgen -G '/usr/lib/postgresql/*/bin/initdb' | tail -1)
  if [ -n "$initdb" ]; then provide MOLDAU_POSTGRES "${initdb%/initdb}"
  else provide MOLDAU_POSTGRES "$(CACHES=/var/tmp/cache-$UID/moldau conda_programs postgresql postgresql)"; fi
  rm -rf "$directory"
  { mvn -B -ntp -q -f dist/connect -Ddirectory="$directory/worker" \
    && mvn -B -ntp -q -f tests/system/src/test/older-connect -Ddirectory="$directory/older-worker" \
    && grep '^mvn .*debezium' docs/develop/kafka-connect.md | (cd "$directory" && bash -e); } || missing 'Connect or Debezium'
}

# SeaweedFS is the catalog of the guide to Iceberg's sink, and shares the environment.
install_pyiceberg() {
  provide MOLDAU_ICEBERG "$(conda_programs iceberg seaweedfs pyiceberg pyarrow)"
}

install_iceberg() {
  local directory=$PWD/tests/system/target/connect
  need curl
  install_pyiceberg
  { mvn -B -ntp -q -f dist/connect -Ddirectory="$directory/worker" \
    && mvn -B -ntp -q -f examples/iceberg-sink.xml -Ddirectory="$directory/iceberg"; } || missing "Iceberg's sink"
}

install_spark() {
  provide MOLDAU_SPARK "$(conda_programs spark pyspark=4.1 openjdk=17)"
  mvn -B -ntp -q -N dependency:copy -DoutputDirectory="$PWD/tests/system/target/spark" -Dmdep.stripVersion \
    -Dartifact=org.apache.iceberg:iceberg-spark-runtime-4.1_2.13:1.12.0 || missing "Iceberg's runtime for Spark"
}

# conda-forge has no ClickHouse, and Debian's reads no Iceberg. chDB is its makers' build of it as a library.
install_table_readers() {
  install_spark
  provide MOLDAU_POLARS_PYTHON "$(python_with readers pyiceberg pyarrow polars)"
  provide MOLDAU_CHDB "$(npm_modules chdb 3.4.0)"
}

install_packagers() {
  local each
  for each in zip unzip jq openssl python3 mmdebstrap; do need $each; done
  need ip iproute2
}

# Prints the directory of Debian's newest JDK 25 for arm64, which is unpacked and not installed.
debians_arm_jdk() (
  local directory=$CACHES/java-25-arm64 packages=(openjdk-25-{jre,jdk}-headless) newest each
  local apt=("$PWD/dist/arm-apt" "$CACHES/apt-arm64" -qq)
  { command -v apt-get && "${apt[@]}" update; } > /dev/null 2>&1
  newest=$("${apt[@]}" --print-uris download "${packages[@]}" 2> /dev/null) || return
  if [ "$(cat "$directory/packages" 2> /dev/null)" != "$newest" ]; then
    rm -rf "$directory" && mkdir -p "$directory" && cd "$directory" || return
    "${apt[@]}" download "${packages[@]}" > /dev/null 2>&1 || return
    for each in ./*.deb; do dpkg-deb -x "$each" . && rm "$each" || return; done
    # Its settings are links into /etc.
    find usr -lname '/etc/*' | while read -r each; do ln -sfn "$directory$(readlink "$each")" "$each"; done
    echo "$newest" > packages
  fi
  echo "$directory/usr/lib/jvm/java-25-openjdk-arm64"
)

install_arm_tools() {
  local qemu=$CACHES/qemu
  provide ARM_JDK "${ARM_JDK:-$(debians_arm_jdk)}"
  PATH=$PATH:$qemu/usr/bin
  command -v qemu-aarch64-static > /dev/null && return
  # Debian's package would register qemu for the whole machine, so it is only unpacked.
  mkdir -p "$qemu"
  (cd "$qemu" && rm -f ./*.deb && apt_get download qemu-user-static && dpkg-deb -x ./*.deb . && rm ./*.deb)
  command -v qemu-aarch64-static > /dev/null || missing qemu-aarch64-static
}

install_network_tools() {
  need ip iproute2
  need nft nftables
  need vde_switch vde-switch
  need wirefilter vde-wirefilter
}

# Podman comes with it, because both run their containers with the same programs.
install_kubernetes() {
  local programs
  need kcat
  need curl
  need nft nftables
  programs=$(conda_programs engines podman=5.8 aardvark-dns docker-compose kubernetes-helm=4 kubernetes-server=1.34 \
    kubernetes-client=1.34 etcd coredns)
  provide KUBERNETES_TOOLS "$programs"
  [ -n "$programs" ] && [ ! -e "$programs/containerd" ] || return 0
  # Debian's package would start a service, so only its programs are unpacked.
  (cd "$programs/.." && rm -f ./*.deb && apt_get download containerd && dpkg-deb -x containerd_*.deb debian \
    && mv debian/usr/bin/{ctr,containerd-shim-runc-v2,containerd} bin) || missing containerd
}

install_testcontainers() {
  provide TESTCONTAINERS_JARS "$(rm -rf target/testcontainers && mvn -B -ntp -q -f dist/trials/testcontainers.xml >&2 \
    && echo "$PWD/target/testcontainers")"
}

find_java_17() {
  local each
  for each in /usr/lib/jvm/* "$CACHES/java-17/lib/jvm"; do
    [ -x "$each/bin/javac" ] && grep -qs '^JAVA_VERSION="17[".]' "$each/release" && echo "$each" && return
  done
  return 1
}

install_java_17() {
  find_java_17 > /dev/null || apt_get install openjdk-17-jdk-headless
  find_java_17 > /dev/null || conda_programs java-17 openjdk=17 > /dev/null
  provide OLDER_JAVA "$(find_java_17)"
}
