package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.cli.terminal.Exit;
import moldau.wire.Errors;

/// Writes the reference of error codes. The protocol's codes and their texts come from [Errors]. Moldau's own codes
/// are found in the sources of the commands, where each use has a message of its own, so their general descriptions
/// are kept in a file beside this class.
final class ErrorsPage {
    private static final String DESCRIPTIONS = "tests/system/src/test/resources/moldau/trials/docs/error-codes.txt";
    private static final Pattern OWN_CODE = Pattern.compile("\"(M-2\\d{3} [A-Z_]+)\"");
    private static final String INTRODUCTION = """
            # Error codes

            A `moldau` command that fails prints a code, a name and a message, and often suggests what to do:

            ```text
            error M-1003 UNKNOWN_TOPIC_OR_PARTITION  topic 'cliks' does not exist at 127.0.0.1:9092
            ```

            For messages in a node's log, see [Troubleshooting](../operate/troubleshooting.md).

            ## Exit statuses

            | status | meaning |
            |---|---|
            | %d | The command succeeded. |
            | %d | The command failed. Kafka's scripts use this status for all the failures below. |
            | %d | The command line is invalid. |
            | %d | The topic, group, file or node does not exist. |
            | %d | Nothing responds at the address. |
            | %d | You do not have permission. |

            ## Moldau's own errors

            Some numbers are shared by several errors. The name tells them apart.

            | code | name | meaning |
            |---|---|---|
            """.formatted(Exit.OK, Exit.FAILED, Exit.USAGE, Exit.NOT_FOUND, Exit.NOT_REACHABLE, Exit.DENIED);
    private static final String PROTOCOL = """

            ## Errors of the Kafka protocol

            The number is Kafka's error code plus 1000. A retriable request may succeed if you repeat it.

            | code | name | retriable | meaning |
            |---|---|---|---|
            """;

    private ErrorsPage() {}

    static String text() throws IOException {
        var page = new StringBuilder(INTRODUCTION);
        Map<String, String> descriptions = descriptions();
        assertEquals(ownCodes(), descriptions.keySet(), "each code of the commands needs a line in " + DESCRIPTIONS);
        descriptions.forEach((code, description) ->
                page.append("| ").append(code.replace(" ", " | `")).append("` | ").append(description).append(" |\n"));
        page.append(PROTOCOL);
        for (short code : protocolCodes()) {
            page.append("| M-%d | `%s` | %s | %s |\n".formatted(1000 + code, Errors.name(code),
                    Errors.retriable(code) ? "yes" : "no", Errors.message(code)));
        }
        return page.toString();
    }

    private static Map<String, String> descriptions() throws IOException {
        var descriptions = new TreeMap<String, String>();
        for (String line : Files.readAllLines(Page.ROOT.resolve(DESCRIPTIONS))) {
            String[] parts = line.split(": ", 2);
            if (!line.startsWith("#")) descriptions.put(parts[0], parts[1]);
        }
        return descriptions;
    }

    private static Set<String> ownCodes() throws IOException {
        var codes = new TreeSet<String>();
        try (Stream<Path> files = Files.walk(Page.ROOT.resolve("tools"))) {
            for (Path file : files.filter(each -> each.toString().matches(".*/src/main/java/.*\\.java")).toList()) {
                OWN_CODE.matcher(Files.readString(file)).results().forEach(found -> codes.add(found.group(1)));
            }
        }
        return codes;
    }

    private static Set<Short> protocolCodes() {
        var codes = new TreeSet<Short>();
        for (Field field : Errors.class.getFields()) {
            try {
                if (field.get(null) instanceof Short code && code != Errors.NONE) codes.add(code);
            } catch (IllegalAccessException e) {
                throw new AssertionError(e);
            }
        }
        return codes;
    }
}
