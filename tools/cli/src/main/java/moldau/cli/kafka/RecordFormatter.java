package moldau.cli.kafka;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import moldau.base.failure.Failure;
import moldau.base.fault.Malformed;
import moldau.cli.kafka.dump.CoordinatorText;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClientSettings;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;

/// Prints records for the console consumers. Supports Kafka's built-in formatters, under their current and former class
/// names.
interface RecordFormatter {
    String TOOLS = "org.apache.kafka.tools.consumer.";

    /// @param deliveries how often a share group has delivered it; 0 for other readers
    void print(Received record, int deliveries);

    /// Creates the formatter that a console consumer's options select.
    static RecordFormatter of(Terminal terminal, Arguments given) {
        Map<String, String> printing = Tool.settings(given, "--formatter-config", "--property");
        ClientSettings.warn(terminal.err(), printing, Formatter.PROPERTIES);
        for (String each : List.of("key", "value")) {
            String option = "--" + each + "-deserializer";
            if (given.has(option)) printing.put(each + ".deserializer", given.get(option, ""));
        }
        return of(given.get("--formatter", ""), terminal.out(), printing, given.grammar());
    }

    /// Creates a formatter by its class name.
    ///
    /// @param name empty for the default formatter
    /// @param properties the settings of the default formatter
    /// @throws Failure if the formatter is not built in
    static RecordFormatter of(String name, PrintStream out, Map<String, String> properties, Grammar grammar) {
        return switch (simple(name)) {
            case "", "DefaultMessageFormatter", "LoggingMessageFormatter" ->
                    new Formatter(out, properties)::print;
            case "NoOpMessageFormatter" -> (_, _) -> {};
            case "OffsetsMessageFormatter" ->
                    (record, _) -> print(out, CoordinatorText.GROUPS, record, type -> type <= 1);
            case "GroupMetadataMessageFormatter" ->
                    (record, _) -> print(out, CoordinatorText.GROUPS, record, type -> type == 2);
            case "ShareGroupMessageFormatter" ->
                    (record, _) -> print(out, CoordinatorText.GROUPS, record, type -> type >= 10 && type <= 15);
            case "TransactionLogMessageFormatter" ->
                    (record, _) -> print(out, CoordinatorText.TRANSACTIONS, record, _ -> true);
            case "ShareGroupStateMessageFormatter" ->
                    (record, _) -> print(out, CoordinatorText.SHARES, record, _ -> true);
            default -> throw grammar.misused("The formatter " + name + " is not supported. The supported ones are "
                    + TOOLS + String.join(", ", List.of("DefaultMessageFormatter", "NoOpMessageFormatter",
                    "OffsetsMessageFormatter", "GroupMetadataMessageFormatter", "TransactionLogMessageFormatter",
                    "ShareGroupMessageFormatter")) + " and group.share.ShareGroupStateMessageFormatter");
        };
    }

    private static String simple(String name) {
        for (String each : List.of(TOOLS + "group.share.", TOOLS, "kafka.tools.",
                "kafka.coordinator.group.GroupMetadataManager$",
                "kafka.coordinator.transaction.TransactionLog$")) {
            if (name.startsWith(each)) return name.substring(each.length());
        }
        return name.isEmpty() ? "" : "." + name;
    }

    /// Prints a coordinator's record on one line, if `types` accepts its record type.
    private static void print(PrintStream out, CoordinatorText kind, Received record, IntPredicate types) {
        String line;
        try {
            line = kind.line(record, types);
        } catch (Malformed damaged) {
            throw Failure.usage("The formatter cannot read the record at offset " + record.offset() + " of "
                    + record.topic() + ": " + damaged.getMessage());
        }
        if (line == null) return;
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        out.write(bytes, 0, bytes.length);
    }
}
