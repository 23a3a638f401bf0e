package moldau.trials.docs;

import java.util.Comparator;
import java.util.stream.Collectors;
import moldau.trials.docs.DeclaredExtensions.Entry;
import moldau.trials.docs.DeclaredExtensions.Section;

/// Writes the reference of Moldau's extensions from their declaration.
final class ExtensionsPage {
    private static final String DOWNGRADES = """

            ## Steps before a downgrade

            Take every step whose release is newer than the one that you return to, if you use that feature.

            | release | step |
            |---|---|
            """;
    private static final String SECTION = """

            ## %s

            %s
            | name | since | purpose | Apache Kafka | earlier releases |
            |---|---|---|---|---|
            """;

    private ExtensionsPage() {}

    static String text() {
        DeclaredExtensions declared = DeclaredExtensions.read();
        var page = new StringBuilder(declared.introduction()).append(DOWNGRADES);
        declared.entries().stream().filter(each -> each.downgrade() != null)
                .sorted(Comparator.comparing(Entry::since).reversed())
                .forEach(each -> page.append(row(each.since().toString(),
                        each.downgrade() + (each.mark() == null ? "" : " Its mark is `" + each.mark() + "`."))));
        for (Section section : declared.sections()) {
            page.append(SECTION.formatted(section.title(), section.text()));
            for (Entry each : section.entries()) {
                String names = each.names().stream().map(name -> section.isScanned() ? "`" + name + "`" : name)
                        .collect(Collectors.joining(", "));
                page.append(row(names, each.since().toString(), each.purpose(), each.apache(), each.older()));
            }
        }
        return page.toString();
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
