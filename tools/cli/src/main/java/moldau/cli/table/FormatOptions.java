package moldau.cli.table;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.schema.SchemaSource;
import moldau.cli.session.ReadAsOptions;
import moldau.cli.terminal.Terminal;
import moldau.records.subject.SchemaFile;
import moldau.records.value.ReadAs;
import moldau.tables.rows.RecordFormat;

/// What `--schema`, `--key-as` and `--value-as` say about the records of each topic.
final class FormatOptions {
    private static final String ANY_TOPIC = "";

    private final ReadAsOptions readAs;
    private final Map<String, RecordFormat> described = new HashMap<>();

    /// @param isTopic tells a topic's name before an equals sign from a part of a file's
    FormatOptions(Terminal terminal, Arguments given, Predicate<String> isTopic) {
        readAs = ReadAsOptions.of(given);
        for (String each : given.all("--schema")) {
            int equals = each.indexOf('=');
            String topic = equals > 0 && isTopic.test(each.substring(0, equals)) ? each.substring(0, equals)
                    : ANY_TOPIC;
            if (described.containsKey(topic)) {
                throw given.grammar().misused("a topic takes one --schema: give each its own, as --schema TOPIC=FILE");
            }
            described.put(topic, read(terminal, topic.isEmpty() ? each : each.substring(equals + 1)));
        }
    }

    private static RecordFormat read(Terminal terminal, String file) {
        String text = SchemaSource.text(terminal, file);
        try {
            return RecordFormat.AUTO.withSchema(SchemaFile.typeOf(file, text), text);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(file + " is not a valid schema: " + Printable.escape(e.getMessage()));
        }
    }

    RecordFormat of(String topic) {
        RecordFormat values = described.getOrDefault(topic, described.getOrDefault(ANY_TOPIC, RecordFormat.AUTO));
        return new RecordFormat(Objects.requireNonNullElse(readAs.key(topic), ReadAs.AUTO),
                Objects.requireNonNullElse(readAs.value(topic), ReadAs.AUTO), values.schema(), values.schemaText());
    }
}
