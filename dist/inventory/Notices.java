import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The text of `THIRD-PARTY.txt`: each component with its license, and then the license and notice files in the jars.
final class Notices {
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(META-INF/.*|[^/]*)(licen[sc]e|notice|copying)[^/]*(?<!\\.class)");
    private static final String RULE = "\n" + "-".repeat(80) + "\n";

    private Notices() {
    }

    static String of(Path tree, List<Component> components) throws IOException {
        var out = new StringBuilder("""
                Moldau is under the Apache License 2.0, which is in the file LICENSE. This package also contains the
                following work of others. Their own license and notice files follow the list. Those of a bundled Java
                runtime are in runtime/legal.
                """);
        // Dozens of jars carry the same text, which is printed once.
        Map<String, List<String>> placesByText = new LinkedHashMap<>();
        for (Component each : components) {
            out.append("\n%s\n  %s:%s:%s\n".formatted(each.file(), each.group(), each.name(), each.version()));
            for (Component.License license : each.licenses()) {
                out.append("  License: ").append((license.name() + " " + license.url()).strip()).append('\n');
            }
            if (!each.source().isEmpty()) out.append("  Source: ").append(each.source()).append('\n');
            if (each.isJar()) collect(tree, each.file(), placesByText);
        }
        placesByText.forEach((text, places) ->
                out.append(RULE).append(String.join("\n", places)).append(RULE).append(text).append('\n'));
        return out.toString();
    }

    private static void collect(Path tree, Path file, Map<String, List<String>> placesByText) throws IOException {
        try (var jar = new ZipFile(tree.resolve(file).toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!LEGAL_FILE.matcher(entry.getName()).matches()) continue;
                try (InputStream in = jar.getInputStream(entry)) {
                    String text = new String(in.readAllBytes(), UTF_8).replace("\r", "").stripTrailing();
                    placesByText.computeIfAbsent(text, _ -> new ArrayList<>()).add(file + ": " + entry.getName());
                }
            }
        }
    }
}
