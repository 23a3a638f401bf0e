package moldau.cli.race;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// The results and the methodology of a benchmark run.
///
/// @param subject the system that is compared with the others
/// @param method sentences on the command, the machine and the rounds
/// @param leftOut why some benchmarks have no result
record RaceReport(String subject, List<String> method, List<RaceLine> lines, List<String> leftOut) {
    static final String MOLDAU = "Moldau";

    RaceReport(List<String> method, List<RaceLine> lines, List<String> leftOut) {
        this(MOLDAU, method, lines, leftOut);
    }

    SequencedMap<String, List<RaceLine>> sections() {
        return lines.stream().collect(
                Collectors.groupingBy(RaceLine::section, LinkedHashMap::new, Collectors.toList()));
    }

    List<RaceLine> profiled() {
        return lines.stream().filter(each -> !each.profile().isEmpty()).toList();
    }

    String markdown() {
        var text = new StringBuilder("# Performance\n\n").append(String.join("\n", method)).append('\n');
        sections().forEach((section, rows) -> {
            text.append("\n## ").append(section).append("\n\n| measurement | ratio | ").append(subject).append(" | ")
                    .append(rows.getFirst().peer()).append(" | unit |\n|---|---|---|---|---|\n");
            for (RaceLine each : rows) {
                text.append(String.join(" | ", "| " + each.name(), "**" + each.ratioText() + "**",
                        RaceLine.figures(each.ours()), RaceLine.figures(each.theirs()), each.unit())).append(" |\n");
            }
        });
        list(text, "Where Moldau uses more than half", profiled().stream()
                .map(each -> each.section() + ", " + each.name() + ": " + each.profile() + ".").toList());
        list(text, "Notes", lines.stream().filter(each -> !each.note().isEmpty())
                .map(each -> each.section() + ", " + each.name() + ": " + each.note() + ".").toList());
        list(text, "Not measured", leftOut);
        return text.toString();
    }

    private static void list(StringBuilder text, String heading, List<String> items) {
        if (items.isEmpty()) return;
        text.append("\n## ").append(heading).append("\n\n");
        items.forEach(each -> text.append("- ").append(each).append('\n'));
    }
}
