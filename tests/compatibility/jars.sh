# Sourced by the scripts of this directory: the jars of the Moldau in the working directory, and their public API.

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

# Prints the class path of all libraries. It first builds those that the launcher leaves out.
libraries_of_build() (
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
  printf '%s:' "${jars[@]}" "$LIB/adapter/moldau-kafka-clients.jar" "$LIB"/*.jar
  class_path_of provided
)

# Prints the paths of those classes of Moldau's jars that libraries/public-api.txt covers.
public_classes() { # CLASS_PATH
  tr : '\n' <<< "$1" | grep '/moldau-[^/]*$' | xargs -d '\n' -n 1 unzip -Z1 | only_public \
    | grep -v /package-info.class | sort -u
}

# Writes the public classes without their code into DIRECTORY/public.jar, and their supertypes into supertypes.jar.
write_declarations() { # CLASS_PATH DIRECTORY
  mkdir "$2" && public_classes "$1" | short_java -cp "$1" "${BASH_SOURCE[0]%/*}/Declarations.java" "$2"
}
