package moldau.cli.kafka;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import moldau.base.fault.Malformed;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Failure;
import moldau.client.Received;

/// What `kafka-console-consumer.sh` prints of a record: Kafka's formatters, under today's names and those
/// that older instructions tell people to use.
interface RecordFormatter {
    String TOOLS = "org.apache.kafka.tools.consumer.";

    void print(Received record);

    /// @param name of the class; empty for the default one
    /// @param properties of the default one
    /// @throws Failure if the formatter is none of those that are here
    static RecordFormatter of(String name, PrintStream out, Map<String, String> properties, Grammar grammar) {
        return switch (simple(name)) {
            case "", "DefaultMessageFormatter", "LoggingMessageFormatter" ->
                    new Formatter(out, properties)::print;
            case "NoOpMessageFormatter" -> _ -> {};
            case "OffsetsMessageFormatter" ->
                    record -> print(out, CoordinatorText.GROUPS, record, type -> type <= 1);
            case "GroupMetadataMessageFormatter" ->
                    record -> print(out, CoordinatorText.GROUPS, record, type -> type == 2);
            case "ShareGroupMessageFormatter" ->
                    record -> print(out, CoordinatorText.GROUPS, record, type -> type >= 10 && type <= 15);
            case "TransactionLogMessageFormatter" ->
                    record -> print(out, CoordinatorText.TRANSACTIONS, record, _ -> true);
            case "ShareGroupStateMessageFormatter" ->
                    record -> print(out, CoordinatorText.SHARES, record, _ -> true);
            default -> throw grammar.misused("There is no formatter " + name + " here, but " + TOOLS
                    + String.join(", ", List.of("DefaultMessageFormatter", "NoOpMessageFormatter",
                            "OffsetsMessageFormatter", "GroupMetadataMessageFormatter",
                            "TransactionLogMessageFormatter", "ShareGroupMessageFormatter"))
                    + " and group.share.ShareGroupStateMessageFormatter");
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

    /// One a line.
    private static void print(PrintStream out, CoordinatorText kind, Received record, IntPredicate types) {
        String line;
        try {
            line = kind.line(record, types);
        } catch (Malformed damaged) {
            throw Failure.usage("Could not read record at offset " + record.offset() + " of " + record.topic()
                    + ", which the formatter is not for: " + damaged.getMessage());
        }
        if (line == null) return;
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        out.write(bytes, 0, bytes.length);
    }
}
