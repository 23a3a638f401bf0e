# Sourced by .ci/release: the proofs of a release, in the order in which they run, each with all that it depends on.

# The soak test and the test of Streams' state upgrade from this commit.
PREVIOUS_RELEASE=2b48c5b8
SWARMS=10
SEEDS_IN_A_SWARM=500
FAULTS=../shared/faults

no_manual=':(exclude)*.md'
build=(pom.xml .mvn bin moldau "$no_manual")
product=("${build[@]}" config examples ':(glob)**/pom.xml' ':(glob)'{core,node,services,libraries,tools}'/**/src/main/**')
# An exclusion of git beats every other input of its step, so it leaves out only what the step never reads.
code=("${build[@]}" config examples core node services libraries tools tests)
ci=(.ci/run .ci/install.sh)
earlier_data='@files_in ../shared/promises'
simulated=("${build[@]}" {core/*,node/{log,replication,state,broker},libraries/client,tests/simulator}/{pom.xml,src/main})

# A node reads the console's scripts only when they are requested, and only `verify` and `services` test the commands in
# .ci. Neither those files nor the scripts that drive a browser can affect a step that loads no page.
mapfile -t no_pages < <(git grep -l playwright-core -- tests/system/src/test/js | sed 's/^/:(exclude)/')
no_pages+=(':(exclude)services/console/src/main/resources/*.js' ':(exclude)tests/system/src/test/java/moldau/trials/ci')
headless=("${product[@]}" "${no_pages[@]}")

# The tests of the packages run the commands of these pages, and read nothing else of the manual.
commands_in_the_manual() {
  awk '/^```/ { shell = ($0 == "```sh"); next } shell' README.md docs/get-started/{quickstart,install}.md
}

commands_of_a_move() { grep -hE '^ *\./moldau |^## ' docs/operate/{mirroring,standby}.md; }

# These directories lie outside the clone, so git does not know their files.
files_in() { [ ! -d "$1" ] || (cd "$1" && find . -type f -print0 | LC_ALL=C sort -z | xargs -0 cksum); }

# Each swarm takes its first seed from its own hash, so changed code meets new seeds.
swarm() { # NUMBER SEEDS
  ./moldau simulate swarm --from "0x${HASH:0:14}" --seeds "$2" --threads "$(nproc)"
}

# The first seed of a twin run follows from the step's hash, as a swarm's does.
client_twins() { .ci/test system ClientTwinsTest -Dtwins.seeds=300 -Dtwins.from="0x${HASH:0:12}"; }
streams_twins() { .ci/test streams-test RuntimeTwinTest -Dstreams.seeds=300 -Dstreams.from="0x${HASH:0:12}"; }

operator() { # SEEDS
  .ci/test system RandomOperatorTest "-Doperator.from=$((0x${HASH:0:14}))" "-Doperator.seeds=$1"
}

build_release() { # COMMIT: builds it in the directory that `previous` then names
  previous=$RESULTS/previous-$1
  [ -d "$previous" ] || git clone --quiet --no-checkout . "$previous" || return
  git -C "$previous" checkout --quiet --force "$1" && "$previous/moldau" --version
}

soak() { build_release "$1" && tests/system/benchmarks/soak.sh "$previous"; }

released_state() {
  build_release "$1" && .ci/test system ReleasedStateTest "-Dmoldau.released=$previous/tools/cli/target/dist/lib"
}

faults() { # GROUP
  . .ci/install.sh && need kcat && need chromium && install_kubernetes && mvn -B -ntp -q -DskipTests install \
    && PATH=$PATH${KUBERNETES_TOOLS:+:$KUBERNETES_TOOLS} "$FAULTS/run" "$1"
}

iceberg() { . .ci/install.sh && install_iceberg && find_lib && .ci/test system IcebergRecipe; }

iceberg_recipe() { sed -n '/^## A topic into Iceberg/,/^## /p' docs/develop/kafka-connect.md; }

keycloak() { . .ci/install.sh && install_browser && need curl && find_lib && .ci/test system KeycloakRecipe; }

keycloak_recipe() { cat docs/operate/single-sign-on.md; }

console_tabs() {
  . .ci/install.sh && install_browser && .ci/test system TabsInBrowserTest -Dconsole.timed=true
}

step lint '.ci/run lint' . "$no_manual"
step verify '.ci/run verify' "${code[@]}" .ci dist
for name in long mixed libraries; do
  step $name ".ci/run $name" "${code[@]}" "${no_pages[@]}" "${ci[@]}" "$earlier_data"
done
step services '.ci/run services' "${code[@]}" .ci dist "$earlier_data"
step browser '.ci/run browser' "${product[@]}" "${ci[@]}" tests/system
step connect '.ci/run connect' "${product[@]}" "${ci[@]}" tests/system dist/connect
step iceberg iceberg "${headless[@]}" "${ci[@]}" tests/system dist/connect @iceberg_recipe
step keycloak keycloak "${product[@]}" "${ci[@]}" tests/system @keycloak_recipe
step java-17 '.ci/run java-17' "${build[@]}" "${ci[@]}" core libraries node/{log,replication,state,broker} tests/apache
step packages '.ci/run packages' "${product[@]}" "${ci[@]}" dist LICENSE .ci/tour .ci/walk @commands_in_the_manual \
  "$earlier_data"
if [ "$(uname -m)" = x86_64 ]; then
  step arm '.ci/run arm' "${headless[@]}" "${ci[@]}" dist .ci/walk @commands_in_the_manual "$earlier_data"
else
  skip arm 'the step packages has tried this architecture'
fi
step chart '.ci/run chart' "${headless[@]}" "${ci[@]}" dist
if [ -x ../shared/promises/check ]; then
  step promises '.ci/run promises' "${product[@]}" "${ci[@]}" "$earlier_data"
else
  skip promises 'there is no ../shared/promises'
fi
step apache-tests 'mvn -B -ntp -Pkafka-tests' "${headless[@]}" tests/apache
step client-twins client_twins "${headless[@]}" tests/system
for number in $(seq -w $SWARMS); do
  step "swarm-$number" "swarm $number $SEEDS_IN_A_SWARM" "${simulated[@]}"
done
step operator 'operator 500' "${headless[@]}" tests/system
step streams-twins streams_twins "${headless[@]}" libraries/streams-test
step mutants tests/simulator/mutants.sh "${code[@]}" "${no_pages[@]}"
if [ -x $FAULTS/run ]; then
  while read -r name; do
    step "faults-$name" "faults $name" "${product[@]}" dist "@files_in $FAULTS"
  done < <(cut -f1 $FAULTS/groups.tsv | uniq)
else
  skip faults "there is no $FAULTS"
fi
step released-state "released_state $PREVIOUS_RELEASE" "${headless[@]}" tests/system
step soak "soak $PREVIOUS_RELEASE" "${headless[@]}" tests/system
step month '.ci/test system MonthOfUse' "${headless[@]}" tests/system
step move '.ci/test system MoveByTheManual' "${headless[@]}" tests/system @commands_of_a_move
step planted-bugs '.ci/test system PlantedBugsTest -Dplanted.count=200' "${headless[@]}" tests/system tests/simulator
step slow-readers '.ci/test system SlowReadersTest -Dreaders=1000 -Dreaders.seconds=20 -Dreaders.p99.ms=1000' \
  "${headless[@]}" tests/system
step calm '.ci/test system CalmUnderLoad -Dcalm.minutes=30 -Dcalm.busy=6 -Dcalm.idle.seconds=120' "${headless[@]}" tests/system
step values '.ci/test cli ValuesByEveryWayTest -Dvalues.count=10000' "${headless[@]}" tools/cli
step sql-memory '.ci/test cli SqlMemoryTest -Dsql.records=30000000' "${headless[@]}" tools/cli
step console-tabs console_tabs "${product[@]}" "${ci[@]}" tests/system
# shellcheck source=.ci/release-benchmarks.sh
. .ci/release-benchmarks.sh
step manual '.ci/run manual' .
