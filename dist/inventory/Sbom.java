import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// The software bill of materials in CycloneDX 1.6. It has no date or serial number, so that two builds give the same.
final class Sbom {
    private Sbom() {
    }

    static String of(Path tree, String version, List<Component> components) throws IOException {
        List<String> entries = new ArrayList<>();
        for (Component each : components) entries.add("    {" + String.join(", ", fields(tree, each)) + "}");
        return """
                {
                  "bomFormat": "CycloneDX",
                  "specVersion": "1.6",
                  "version": 1,
                  "metadata": {
                    "component": {"type": "application", "group": "dev.moldau", "name": "moldau", "version": %s,
                      "licenses": [{"license": {"id": "Apache-2.0"}}]}
                  },
                  "components": [
                %s
                  ]
                }
                """.formatted(quoted(version), String.join(",\n", entries));
    }

    private static List<String> fields(Path tree, Component component) throws IOException {
        List<String> fields = new ArrayList<>(List.of(field("type", component.isJar() ? "library" : "platform"),
                field("bom-ref", component.file().toString()), field("group", component.group()),
                field("name", component.name()), field("version", component.version())));
        fields.add(component.licenses().stream().map(Sbom::license).collect(joining(", ", "\"licenses\": [", "]")));
        if (component.isJar()) {
            fields.add(field("purl",
                    "pkg:maven/%s/%s@%s".formatted(component.group(), component.name(), component.version())));
            fields.add("\"hashes\": [{%s, %s}]".formatted(field("alg", "SHA-256"),
                    field("content", sha256(tree.resolve(component.file())))));
        }
        return fields;
    }

    private static String license(Component.License license) {
        String url = license.url().isEmpty() ? "" : ", " + field("url", license.url());
        return "{\"license\": {" + field("name", license.name()) + url + "}}";
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    private static String field(String name, String value) {
        return quoted(name) + ": " + quoted(value);
    }

    private static String quoted(String text) {
        var out = new StringBuilder("\"");
        for (char each : text.toCharArray()) {
            if (each < ' ' || each == '"' || each == '\\') out.append("\\u%04x".formatted((int) each));
            else out.append(each);
        }
        return out.append('"').toString();
    }
}
