# Sourced by the scripts that document and check the public Java API. They set MOLDAU_HOME and JDK.

# Of the paths of sources or classes in its input, such as moldau/test/Moldau.java, prints those that
# libraries/public-api.txt covers.
only_public() {
  awk 'NR == FNR { if (/^[a-z]/) listed[$1]; next }
    /\.(java|class)$/ {
      name = $0
      sub(/[.$].*/, "", name)
      gsub("/", ".", name)
      is_public = name in listed
      sub(/\.[^.]*$/, "", name)
      if ((name ".*") in listed) is_public = 1
      while (!is_public && name ~ /\./ && name !~ /\.internals?$/) {
        is_public = (name ".**") in listed
        sub(/\.[^.]*$/, "", name)
      }
      if (is_public) print
    }' "$MOLDAU_HOME/libraries/public-api.txt" -
}

# Prints the class path of a profile of public-api.xml.
class_path_of() { # PROFILE
  local pom=$MOLDAU_HOME/.ci/public-api.xml file=$MOLDAU_HOME/target/public-api/$1
  if [ ! "$file" -nt "$pom" ] || [ ! "$file" -nt "$MOLDAU_HOME/pom.xml" ]; then
    rm -f "$file"
    JAVA_HOME=$JDK MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow" \
      mvn -B -ntp -q -f "$pom" "-P$1" dependency:build-classpath "-Dmdep.outputFile=$file" >&2 || return
  fi
  cat "$file"
}
