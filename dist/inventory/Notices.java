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

/// The text of `THIRD-PARTY.txt`: a list of the components, and then the text of each license. A text is the one in the
/// jar, or else the standard text of the license that the POM names.
final class Notices {
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(META-INF/.*|[^/]*)(licen[sc]e|notice|copying)[^/]*(?<!\\.class)");
    /// The library's own license, as opposed to a file such as `Schubfach-LICENSE` for a part of it.
    private static final Pattern OWN_LICENSE = Pattern.compile("(?i)(META-INF/)?(licen[sc]e|copying)[^/]*");
    private static final Pattern NATIVE_CODE = Pattern.compile(".*\\.(so|dll|dylib|jnilib)(_\\w+)?");
    /// A license file that is shorter than MIT's text only says where the license can be found.
    private static final int LICENSE_CHARACTERS_MIN = 1000;
    private static final String RULE = "\n" + "-".repeat(80) + "\n";

    private final Path tree;
    private final StandardLicenses standard;
    private final List<Copyright> copyrights;
    private final StringBuilder list = new StringBuilder("""
            Moldau is under the Apache License 2.0, which is in the file LICENSE. This package also contains the
            following work of others. The license texts and notices follow the list. Those of a bundled Java runtime
            are also in runtime/legal.
            """);
    /// Dozens of jars have the same text, which is printed once.
    private final Map<String, List<String>> placesByText = new LinkedHashMap<>();
    private final List<String> gaps = new ArrayList<>();

    Notices(Path tree, StandardLicenses standard, List<Copyright> copyrights) {
        this.tree = tree;
        this.standard = standard;
        this.copyrights = copyrights;
    }

    void add(Component component) throws IOException {
        list.append("\n%s\n  %s:%s:%s\n".formatted(component.file(), component.group(), component.name(),
                component.version()));
        for (Component.License license : component.licenses()) {
            list.append("  License: ").append((license.name() + " " + license.url()).strip()).append('\n');
        }
        if (!component.source().isEmpty()) list.append("  Source: ").append(component.source()).append('\n');

        List<Copyright> known = copyrights.stream().filter(each -> each.isAbout(component)).toList();
        boolean hasOwnText = component.isJar() && addFilesOfJar(component, known);
        if (!hasOwnText) addStandardTexts(component, known);
        for (Copyright each : known) {
            if (!each.isEmbedded()) continue;
            list.append("  Contains: %s, %s\n".formatted(each.work(), each.license()));
            addStandardText(component.file() + " (" + each.work() + ")", each.license(), each.holder());
        }
    }

    /// @throws IllegalArgumentException if a license text or a copyright notice is missing, and names all that are
    String text() {
        if (!gaps.isEmpty()) throw new IllegalArgumentException(String.join("\n", gaps));
        var out = new StringBuilder(list);
        placesByText.forEach((text, places) ->
                out.append(RULE).append(String.join("\n", places)).append(RULE).append(text).append('\n'));
        return out.toString();
    }

    /// @return whether the jar has the text of its own license
    private boolean addFilesOfJar(Component component, List<Copyright> known) throws IOException {
        boolean hasOwnText = false;
        try (var jar = new ZipFile(tree.resolve(component.file()).toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!LEGAL_FILE.matcher(entry.getName()).matches()) continue;
                try (InputStream in = jar.getInputStream(entry)) {
                    String text = new String(in.readAllBytes(), UTF_8).replace("\r", "").stripTrailing();
                    addText(component.file() + ": " + entry.getName(), text);
                    hasOwnText |= OWN_LICENSE.matcher(entry.getName()).matches()
                            && text.length() >= LICENSE_CHARACTERS_MIN;
                }
            }
            if (known.stream().noneMatch(Copyright::isEmbedded)
                    && jar.stream().anyMatch(entry -> NATIVE_CODE.matcher(entry.getName()).matches())) {
                gaps.add(component.file() + " has native code: name the works in it in dist/inventory/copyrights.txt");
            }
        }
        return hasOwnText;
    }

    private void addStandardTexts(Component component, List<Copyright> known) throws IOException {
        String holder = known.stream().filter(each -> !each.isEmbedded()).map(Copyright::holder).findFirst().orElse("");
        for (Component.License license : component.licenses()) {
            for (String id : StandardLicenses.idsOf(license.name())) {
                addStandardText(component.file().toString(), id, holder);
            }
        }
    }

    private void addStandardText(String work, String id, String holder) throws IOException {
        String text = standard.textOf(id);
        if (text == null) {
            gaps.add(work + " has no text of the license \"" + id
                    + "\": give its SPDX id in dist/inventory/StandardLicenses.java");
        } else if (holder.isEmpty() && StandardLicenses.demandsCopyrightNotice(id)) {
            gaps.add(work + " has no copyright notice, which " + id
                    + " demands: add it to dist/inventory/copyrights.txt");
        } else {
            addText(work + ": " + id + (holder.isEmpty() ? "" : ", Copyright (c) " + holder), text);
        }
    }

    private void addText(String place, String text) {
        placesByText.computeIfAbsent(text, _ -> new ArrayList<>()).add(place);
    }
}
