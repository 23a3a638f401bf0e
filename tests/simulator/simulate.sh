# Sourced by ./moldau for `moldau simulate`, and by mutants.sh: builds the trials of a clone and runs
# one. Forks as it likes: nobody waits for an answer here.

# Sets TRIALS, the class path of the simulator and all it runs.
find_trials() {
  local classes=$MOLDAU_HOME/tests/simulator/target/simulate
  find_lib
  if [ ! -e "$classes/.built" ] || [ "$LIB/.built" -nt "$classes/.built" ] || [ -n "$(newer_trial "$classes")" ]; then
    say "moldau: building the trials ..."
    mkdir -p "$classes"
    # The simulated machine is in none of the jars that are run.
    find "$MOLDAU_HOME/tests/simulator/src/main/java" "$MOLDAU_HOME/core/base/src/main/java/moldau/base/sim" -name '*.java' > "$classes/sources"
    "$JDK/bin/javac" -nowarn -proc:none -parameters --release 25 -cp "$LIB/*" -d "$classes" \
      "@$classes/sources" || exit 1
    touch "$classes/.built"
  fi
  TRIALS="$classes:$LIB/*"
}

newer_trial() {
  find "$MOLDAU_HOME/tests/simulator/src/main" -newer "$1/.built" -type f -print -quit
}

simulate() {
  find_jdk
  find_trials
  shift
  # What the classes cost counts in a large cluster, so they check no more there than in a real node.
  local checks=all
  [ "${1:-}" != scale ] || checks=cheap
  # shellcheck disable=SC2206
  local args=($JAVA_FLAGS "-Dmoldau.checks=$checks")
  jvm_options 2g
  exec "$JDK/bin/java" "${args[@]}" -cp "$TRIALS" moldau.trials.command.Simulate "$@"
}
