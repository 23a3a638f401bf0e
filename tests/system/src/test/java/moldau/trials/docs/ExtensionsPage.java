package moldau.trials.docs;

import java.util.stream.Collectors;
import moldau.trials.docs.DeclaredExtensions.Entry;
import moldau.trials.docs.DeclaredExtensions.Section;

/// Writes the reference of Moldau's extensions from their declaration.
final class ExtensionsPage {
    private static final String SECTION = """

            ## %s

            %s
            | name | since | purpose | Apache Kafka |
            |---|---|---|---|
            """;

    private ExtensionsPage() {}

    static String text() {
        DeclaredExtensions declared = DeclaredExtensions.read();
        var page = new StringBuilder(declared.introduction());
        for (Section section : declared.sections()) {
            page.append(SECTION.formatted(section.title(), section.text()));
            for (Entry each : section.entries()) {
                String names = each.names().stream().map(name -> section.isScanned() ? "`" + name + "`" : name)
                        .collect(Collectors.joining(", "));
                String mark = each.mark() == null ? "" : " Its mark is `" + each.mark() + "`.";
                page.append(row(names, each.since().toString(), each.purpose() + mark, each.apache()));
            }
        }
        return page.toString();
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
