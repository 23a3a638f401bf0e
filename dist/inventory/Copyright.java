import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A line of `copyrights.txt`.
///
/// @param artifacts the start of `group:artifact` of the jars that the line is about
/// @param work the name of a work inside those jars, or an empty string for the library itself
/// @param license the SPDX id of that work's license
/// @param holder may be empty if the license does not demand it
record Copyright(String artifacts, String work, String license, String holder) {
    static List<Copyright> read(Path file) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Copyright::parse).toList();
    }

    private static Copyright parse(String line) {
        String[] fields = line.split("\\|", -1);
        if (fields.length != 4) throw new IllegalArgumentException("copyrights.txt needs four fields in: " + line);
        return new Copyright(fields[0].strip(), fields[1].strip(), fields[2].strip(), fields[3].strip());
    }

    boolean isAbout(Component component) {
        return (component.group() + ":" + component.name()).startsWith(artifacts);
    }

    boolean isEmbedded() {
        return !work.isEmpty();
    }
}
