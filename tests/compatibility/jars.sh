# Sourced by the scripts of this directory, after node.sh: the jars of a build, and their public classes.

MOLDAU_HOME=$PWD
# shellcheck source=bin/launch.sh
. bin/launch.sh
# shellcheck source=.ci/public-api.sh
. .ci/public-api.sh
find_jdk
find_lib

short_java() {
  "$JDK/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED \
    --sun-misc-unsafe-memory-access=allow "$@"
}

# Prints the class path of all libraries of a built checkout. It first builds those that the launcher leaves out.
libraries_of() ( # CHECKOUT LIB_DIRECTORY
  cd "$1" || return
  version=$(sed -n 's#.*<revision>\(.*\)</revision>.*#\1#p' pom.xml)
  jars=() stale=
  add() { # MODULE ARTIFACT [FURTHER_SOURCES...]
    local built=$PWD/$1/target/$2-$version.jar
    jars+=("$built")
    [ -e "$built" ] && [ -z "$(find "$1/src/main" "${@:3}" -newer "$built" 2> /dev/null)" ] || stale+=${stale:+,}$1
  }
  add libraries/embedded moldau-test
  add libraries/streams-test moldau-streams-test
  add libraries/kafka-jars/kafka-streams moldau-kafka-streams libraries/{streams,kafka-jars/renamer}/src/main
  add libraries/kafka-jars/kafka-streams-test-utils moldau-kafka-streams-test-utils \
    libraries/{streams-test,kafka-jars/renamer}/src/main
  [ -z "$stale" ] || JAVA_HOME=$JDK mvn -B -ntp -q -Dmaven.test.skip=true -pl "$stale" -am package >&2 || return
  printf '%s:' "${jars[@]}" "$2/adapter/moldau-kafka-clients.jar" "$2"/*.jar
  class_path_of provided
)

# Writes one jar with those classes of Moldau's jars that libraries/public-api.txt covers, and their names into JAR.txt.
pack_public() ( # CLASS_PATH JAR
  mkdir "$2.classes" && cd "$2.classes" || return
  tr : '\n' <<< "$1" | grep '/moldau-[^/]*$' | while read -r jar; do
    unzip -Z1 "$jar" | only_public | xargs -r unzip -q -o "$jar" || exit
  done || return
  find . -name '*.class' ! -name package-info.class | sed 's#^\./##; s/\.class$//; s#/#.#g' > "$2.txt"
  "$JDK/bin/jar" --create --no-compress --file "$2" .
)
