package moldau.cli.options;

import java.util.Comparator;
import java.util.List;
import moldau.cli.options.Grammar.Option;

/// Lays out the `--help` of a command: what it does, its usage, its options, the connection options, and an example.
final class HelpPage {
    private static final int COLUMNS = 110;
    /// The description of an option with a longer label begins on the next line.
    private static final int LABEL_COLUMNS = 34;

    private HelpPage() {}

    static String of(String usage, List<Option> options) {
        CommandText text = CommandText.ofUsage(usage);
        var page = new StringBuilder(text.summary()).append("\n\nusage: ").append(usage).append('\n');
        if (!text.notes().isEmpty()) page.append('\n').append(String.join("\n", text.notes())).append('\n');
        int width = options.stream().mapToInt(each -> label(each).length()).filter(length -> length <= LABEL_COLUMNS)
                .max().orElse(0);
        section(page, "Options", width, options.stream().filter(each -> !each.isConnection())
                .sorted(Comparator.comparing(each -> each.names().contains("--help"))).toList());
        section(page, "Connection options", width, options.stream().filter(Option::isConnection).toList());
        page.append("\nExample:\n");
        for (String line : text.example()) page.append("  ").append(line).append('\n');
        return page.toString();
    }

    private static void section(StringBuilder page, String title, int width, List<Option> options) {
        if (options.isEmpty()) return;
        page.append('\n').append(title).append(":\n");
        String margin = " ".repeat(width + 4);
        for (Option each : options) {
            String label = label(each);
            page.append("  ").append(label);
            page.append(label.length() > width ? "\n" + margin : " ".repeat(width - label.length() + 2));
            page.append(wrapped(each.purpose(), margin)).append('\n');
        }
    }

    /// No line is broken before a dash, because scripts take an indented line that begins with one for an option.
    private static String wrapped(String text, String margin) {
        var lines = new StringBuilder();
        int column = margin.length();
        for (String word : text.split(" (?!-)")) {
            if (!lines.isEmpty()) {
                boolean fits = column + 1 + word.length() <= COLUMNS;
                lines.append(fits ? " " : "\n" + margin);
                column = fits ? column + 1 : margin.length();
            }
            lines.append(word);
            column += word.length();
        }
        return lines.toString();
    }

    private static String label(Option option) {
        String names = String.join(", ", option.names());
        if (option.argument().isEmpty()) return names;
        return names + (option.isOptional() ? " [" + option.argument() + "]" : " <" + option.argument() + ">");
    }
}
