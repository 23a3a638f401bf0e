#!/usr/bin/env bash
# Tests of the tests: puts each known bug of src/mutants back, one at a time, and checks that it is found, and that
# nothing is found without it. A mutant that survives means that the simulator or a test has become weaker.
#
#   tests/simulator/mutants.sh [NAME...]   needs patch(1); prints one line a mutant, exits with 1 if one survived
#   MUTANTS_AT_ONCE=2                      how many are tried at a time; by default one for each processor
#
# A mutant is a patch. Its text before the first `---` says what the bug is and what has to find it:
#
#   # shape: NAME      the simulator, on clusters of this shape,
#   # seeds: COUNT     within so many seeds,
#   # from: SEED       of which this is the first (default 0);
#   # seen: SEED       the seed that found it last, which is tried before all others;
#   # without: F6,F11  kinds of faults to leave out, because they were added later and would change these seeds.
#
#   # test: MODULE CLASS   or a test, such as `node/log moldau.log.LogTest`, where no seed is known to find the bug.
set -u
MOLDAU_HOME=$(cd -P "${BASH_SOURCE[0]%/*}/../.." && pwd)
MOLDAU_COMMAND=$0
. "$MOLDAU_HOME/bin/launch.sh"
. "$MOLDAU_HOME/tests/simulator/simulate.sh"
find_jdk
find_trials
cd "$MOLDAU_HOME" || exit 1
junit=$MOLDAU_HOME/tests/simulator/target/junit-platform-console-standalone.jar
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

of() { # KEY PATCH: what a mutant says of itself
  sed -n "s/^# $1: //p" "$2"
}

mutate() { # PATCH DIR: builds the classes it changes into DIR/classes
  local file
  mkdir -p "$2/src" "$2/classes"
  for file in $(sed -n 's|^+++ b/||p' "$1"); do
    mkdir -p "$2/src/${file%/*}" && cp "$MOLDAU_HOME/$file" "$2/src/$file" || return 1
  done
  (cd "$2/src" && patch -s -p1) < "$1" || return 1
  find "$2/src" -name '*.java' > "$2/sources"
  "$JDK/bin/javac" -nowarn -proc:none -parameters --release 25 -cp "$TRIALS:$LIB/s3/*" -d "$2/classes" "@$2/sources"
}

# A few seeds are over before the second compiler's work pays.
swarm() { # CLASSPATH ARGS...: lines of JSON; fails unless every seed held
  # shellcheck disable=SC2086
  "$JDK/bin/java" $JAVA_FLAGS -Dmoldau.checks=all -XX:TieredStopAtLevel=1 -Xmx2g -XX:+UseSerialGC -cp "$1" \
    moldau.trials.command.Simulate swarm --shrink no "${@:2}"
}

broken() { # CLASSPATH ARGS...: a line for each broken seed
  swarm "$@" | grep '"broken":"'
}

# Compiles the tests that the mutants name, and fetches the program that runs them.
build_tests() { # MODULE...
  local module stale=
  for module in "$@"; do
    [ -e "$module/target/test.classpath" ] \
      && [ -z "$(find "$module/src" "$LIB/.built" -newer "$module/target/test.classpath" -print -quit)" ] \
      || stale+=${stale:+,}$module
  done
  [ -z "$stale" ] || mvn -B -ntp -q -pl "$stale" -am -DskipTests package dependency:build-classpath \
    -Dmdep.outputFile=target/test.classpath -Dmdep.regenerateFile=true || exit 1
  [ -e "$junit" ] || mvn -B -ntp -q -N dependency:copy -Dmdep.stripVersion -DoutputDirectory="${junit%/*}" \
    -Dartifact="org.junit.platform:junit-platform-console-standalone:$(sed -n 's:.*<junit.version>\(.*\)<.*:\1:p' pom.xml)" \
    || exit 1
}

run_test() { # CLASSES MODULE CLASS: prints JUnit's summary; fails unless every test of the class passed
  local classes=$1
  # With the command in its jar, system tests would start their nodes from that jar, and so without the mutant.
  [ "$2" != tests/system ] || classes+=:$MOLDAU_HOME/tools/cli/target/classes
  # shellcheck disable=SC2086
  (cd "$2" && "$JDK/bin/java" $JAVA_FLAGS -Dmoldau.checks=all -XX:TieredStopAtLevel=1 -Xmx1g -XX:+UseSerialGC \
    -cp "$classes:target/test-classes:target/classes:$(cat target/test.classpath):$junit" \
    org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors --details=summary \
    --fail-fast --fail-if-no-tests --include-classname '.*' --select-class "$3" 2>&1 < /dev/null)
}

hunt_by_test() { # DIR MODULE CLASS: prints one line; the test is added to $work/tests
  local failed
  failed=$(run_test "$1/classes" "$2" "$3" | grep -m 1 '^  JUnit Jupiter:')
  if [ -z "$failed" ]; then echo "LIVED ${1##*/}: $3 does not fail"; return 1; fi
  echo "found ${1##*/}: ${failed#*Jupiter:}"
  echo "$2 $3" >> "$work/tests"
}

hunt() { # PATCH DIR: prints one line; the seed that found it is added to $work/found-SHAPE
  local name=${2##*/} shape seeds from seen without module class found=
  shape=$(of shape "$1"); seeds=$(of seeds "$1"); from=$(of from "$1"); seen=$(of seen "$1")
  without=$(of without "$1")
  if ! mutate "$1" "$2"; then echo "STALE $name: the patch does not fit any more"; return 1; fi
  if read -r module class < <(of test "$1"); then hunt_by_test "$2" "$module" "$class"; return; fi
  [ -n "$seen" ] && found=$(broken "$2/classes:$TRIALS" --shape "$shape" --without "$without" --only "$seen")
  [ -n "$found" ] || found=$(broken "$2/classes:$TRIALS" --shape "$shape" --without "$without" \
      --from "${from:-0}" --seeds "$seeds" --broken 1)
  if [ -z "$found" ]; then echo "LIVED $name: not found in $seeds seeds of shape $shape"; return 1; fi
  echo "found $name: $(printf '%s\n' "$found" | head -n 1 | cut -c1-240)"
  printf '%s\n' "$found" | head -n 1 | sed -n 's/.*"seed":"\([^"]*\)".*/\1/p' >> "$work/found-$shape"
}

patches=(tests/simulator/src/mutants/*.patch)
if [ $# -gt 0 ]; then
  patches=()
  for name in "$@"; do
    patches+=("tests/simulator/src/mutants/$name.patch")
    [ -e "${patches[-1]}" ] || { say "there is no mutant $name"; exit 2; }
  done
fi
mapfile -t modules < <(sed -n 's/^# test: \([^ ]*\).*/\1/p' "${patches[@]}" | sort -u)
[ ${#modules[@]} = 0 ] || build_tests "${modules[@]}"

free=${MUTANTS_AT_ONCE:-$(nproc 2> /dev/null || echo 1)}
for patch in "${patches[@]}"; do
  name=${patch##*/}; name=${name%.patch}
  if [ "$free" -gt 0 ]; then free=$((free - 1)); else wait -n; fi
  { hunt "$patch" "$work/$name" || touch "$work/lived"; } &
done
wait

for seeds in "$work"/found-*; do
  [ -e "$seeds" ] || continue
  shape=${seeds##*/found-}
  if ! found=$(swarm "$TRIALS" --shape "$shape" --only "$(sort -u "$seeds" | paste -sd ,)"); then
    printf '%s\n' "$found" | cut -c1-240 | sed 's/^/BROKEN without a mutant: /'; touch "$work/lived"
  fi
done
[ ! -e "$work/tests" ] || sort -u "$work/tests" | while read -r module class; do
  run_test "$work/none" "$module" "$class" > /dev/null || { echo "BROKEN without a mutant: $class"; touch "$work/lived"; }
done
[ ! -e "$work/lived" ]
