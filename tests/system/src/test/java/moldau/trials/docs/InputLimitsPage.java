package moldau.trials.docs;

import moldau.base.failure.InputLimit;

/// Writes the reference of [InputLimit]s. The numbers come from the table, and what each one covers stands here.
final class InputLimitsPage {
    private static final long COMMAND_HEAP_BYTES = 256 << 20;
    private static final String INTRODUCTION = """
            # Limits of inputs

            Each file or text that you give to a command or a service has a limit of size and nesting. An input of
            exactly that size is accepted. Past it, the command fails, or the request gets a status of 4xx, which is
            413 for a body that is too large, and 422 at the schema registry. The message names the limit:

            ```text
            error M-2004 UNREADABLE_FILE  app.properties cannot be read: %s
            ```

            A limit marked *heap* is proportional to the Java heap, up to 1 GiB. The table gives it for the 256 MB that
            commands have by default, and `KAFKA_HEAP_OPTS=-Xmx1g` makes it four times as large. The other limits are
            fixed. An emoji counts as two characters.

            | the limit for | is | applies to |
            |---|--:|---|
            """.formatted(InputLimit.SETTINGS_FILE.refusal("it"));
    private static final String REST = """

            ## Other limits

            - A record must also fit the producer's `max.request.size` and the topic's `max.message.bytes`, which are
              about 1 MiB unless you raise them.
            - The exponent of a number that is converted or compared may be up to 10,000.
            - A Protobuf value may have messages within each other for 100 levels, as in Protobuf's own libraries.
            - An Avro or Protobuf record is decoded only if it has at most 200 levels of nesting, and 16 MB as JSON.
            - Records are read and written by a JSON or Protobuf schema only if its
              [types lead to each other](schema-registry.md#compatibility-rules) for at most 1,000 levels. The registry
              takes longer chains too.
            - The [schema registry](schema-registry.md) limits the memory of its schemas, and the number of values in an
              Avro record that is decoded. The [REST proxy](rest-proxy.md#limits) and the [console](console.md#limits)
              limit their time, memory and callers.
            - The operating system limits the length of a command line. Linux allows 128 KiB for one argument, such as a
              query.

            ## If memory still runs out

            An input within its limits can have a shape that needs more memory than the command has, such as a payload
            file that consists of millions of tiny parts. The command then ends with `M-2055 OUT_OF_MEMORY`, or with
            `M-2056 STACK_EXHAUSTED`, and names the option that gives it more.
            """;

    private InputLimitsPage() {}

    static String text() {
        var page = new StringBuilder(INTRODUCTION);
        for (InputLimit each : InputLimit.values()) {
            String amount = each.amount(each.maxWith(COMMAND_HEAP_BYTES)) + (each.followsHeap() ? ", *heap*" : "");
            page.append("| %s | %s | %s |\n".formatted(each.title(), amount, scope(each)));
        }
        return page.append(REST).toString();
    }

    private static String scope(InputLimit limit) {
        return switch (limit) {
            case LINE -> "A line of `produce` or `kafka-console-producer.sh`, a record that `-D` ends, and a file with"
                    + " `--whole`.";
            case CSV_CELL, CSV_ROW -> "`produce --csv`.";
            case CSV_COLUMNS -> "`produce --csv`, and [exports](exports.md), so that they can be imported again.";
            case JSON_VALUE -> "One value that `produce` checks or encodes. A file may have any number of them.";
            case JSON_DEPTH -> "Objects and arrays, in records, requests and files.";
            case JSON_NAME -> "The name of a field, in all JSON that is checked or encoded.";
            case JSON_NUMBER -> "A number, in all JSON that is checked or encoded.";
            case SCHEMA -> "A schema's file, and a schema together with all its references.";
            case SCHEMA_DEPTH -> "The objects and arrays of its text. A nested Avro record takes three levels, and a"
                    + " nested object of JSON Schema two.";
            case PROTOBUF_DEPTH -> "Messages that are declared within messages.";
            case YAML_FILE -> "The [file of `moldau apply`](apply.md).";
            case YAML_TEXT -> "One value, such as a schema, and one line of a comment.";
            case YAML_DEPTH -> "Maps and lists.";
            case YAML_VALUES -> "Texts, maps and lists, but not keys. An alias counts as all that it stands for. An ACL"
                    + " entry with two operations has six.";
            case SETTINGS_FILE -> "The properties of a node, a client, a worker or a store, a connector's file, and a"
                    + " file that a setting refers to with `${file:…}` or `${directory:…}`.";
            case KEY_FILE -> "Keystores, truststores, PEM and JAAS files, passwords and tokens.";
            case COMMAND_FILE -> "The JSON, CSV and payload files of Kafka's tools, a topology's description, and a"
                    + " source file of `moldau migrate`.";
            case CONDITION -> "[Conditions](conditions.md), as in `--where`.";
            case QUERY -> "The text of a query of [`moldau sql`](sql.md).";
            case QUERY_DEPTH -> "Expressions that lie within each other, also through subqueries. Each term of a sum is"
                    + " one level.";
            case QUERY_COLUMNS -> "The different fields of a topic, if a query asks for all of them.";
            case ACCESS_LOG_LINE -> "[Web analytics](web-analytics.md#access-logs) ignores the rest of a longer line."
                    + " If that leaves no request, the line is reported as unreadable, and the import goes on.";
            case HTTP_BODY -> "The body.";
            case PROXY_BODY -> "The body, or one record of a stream of API v3.";
            case PROXY_RECORDS -> "One body, except a stream of API v3.";
            case PROXY_ENCODED -> "One key or value that has a schema.";
        };
    }
}
