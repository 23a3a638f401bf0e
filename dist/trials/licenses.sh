# Sourced by `try`: packaging refuses a library whose license text or copyright notice it cannot find.

library_with() { # name, license in its POM, the one file in its jar
  local directory=repository/example/$1/1
  mkdir -p "$directory"
  echo "$1" > "$3"
  "$JDK/bin/jar" -J-XX:TieredStopAtLevel=1 cfM "$directory/$1-1.jar" "$3"
  echo "<project><licenses><license><name>$2</name></license></licenses></project>" > "$directory/$1-1.pom"
  cp "$directory/$1-1.jar" tree/lib
}

licenses() {
  local lib=$CLONE/tools/cli/target/dist/lib
  # shellcheck source=/dev/null
  . "$CLONE/bin/launch.sh" && find_jdk
  cd "$SCRATCH/licenses" || exit 1
  mkdir -p tree/lib
  library_with good 'Apache License, Version 2.0' Good.class
  library_with unknown 'House rules' LICENSE
  library_with anonymous 'MIT License' Anonymous.class
  library_with native Apache-2.0 libnative.so
  if "$JDK/bin/java" -XX:TieredStopAtLevel=1 -cp "$lib/*" "$CLONE/dist/inventory/Inventory.java" tree "$lib" repository 1 \
    "$CLONE/dist/target/java-spdx-library.jar" "$CLONE/dist/inventory/copyrights.txt" "$JDK" 2> refusals; then
    fail "libraries without a license text were accepted"
  fi
  diff - <(cut -d: -f2 refusals) << 'END'
 lib/anonymous-1.jar has no copyright notice, which MIT demands
 lib/native-1.jar has native code
 lib/unknown-1.jar has no text of the license "House rules"
END
  echo "a missing license text, a missing copyright notice and unlisted native code each stop the build"
}
