# Sourced by dist/pack: the libraries as a Maven repository in a folder, which a file: address or any web server offers.

repository() {
  local repository=$OUT/repository pom artifact folder jar file
  rm -rf "$repository"
  for pom in pom.xml {core,node,services,libraries,libraries/kafka-jars}/*/pom.xml; do
    artifact=$(sed -n 's:^  <artifactId>\(.*\)</artifactId>:\1:p' "$pom")
    # Programs and their parts, and what serves our own build and tests.
    case $artifact in *-s3 | *-schema | *-renamer | *-trials) continue ;; esac
    folder=$repository/dev/moldau/$artifact/$VERSION
    mkdir -p "$folder"
    cp "$(dirname "$pom")/target/published.pom" "$folder/$artifact-$VERSION.pom"
    for jar in "$(dirname "$pom")/target/$artifact-$VERSION"{,-sources,-javadoc}.jar; do
      [ ! -e "$jar" ] || cp "$jar" "$folder"
    done
    # The build puts this jar only where a node looks for it.
    [ "$artifact" != moldau-plugins ] || cp tools/cli/target/dist/lib/adapter/moldau-plugins.jar "$folder/$artifact-$VERSION.jar"
    for file in "$folder"/*; do sha1 "$file" > "$file.sha1"; done
  done
  made "$repository"
}

sha1() {
  if command -v sha1sum > /dev/null; then sha1sum "$1"; else shasum "$1"; fi | cut -d' ' -f1
}
