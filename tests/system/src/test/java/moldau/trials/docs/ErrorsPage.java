package moldau.trials.docs;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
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

            An error keeps its number and its name in later releases. A new error gets a number of its own, but
            [six numbers have several meanings](#numbers-with-several-meanings).

            | code | name | meaning |
            |---|---|---|
            """.formatted(Exit.OK, Exit.FAILED, Exit.USAGE, Exit.NOT_FOUND, Exit.NOT_REACHABLE, Exit.DENIED);
    /// The errors that were released under one number, and where each occurs. No error may join them.
    private static final Map<String, String> SHARING = Map.ofEntries(
            entry("M-2013 NO_VOTERS", "`kafka-storage.sh format`, or a node's first start"),
            entry("M-2013 OPEN_CONSOLE", "a node's start"),
            entry("M-2013 STATIC_VOTERS", "`kafka-storage.sh format`"),
            entry("M-2014 NO_ADDRESS", "a node's start"),
            entry("M-2014 UNKNOWN_FEATURE", "`kafka-storage.sh` or `kafka-features.sh`"),
            entry("M-2014 UNKNOWN_VERSION", "`kafka-storage.sh` or `kafka-features.sh`"),
            entry("M-2021 NO_CONTROLLER", "`kafka-storage.sh format`, or adding a controller to the quorum"),
            entry("M-2021 NO_DEMO", "`moldau demo`"),
            entry("M-2022 CANNOT_JOIN", "a node's start, or adding a controller to the quorum"),
            entry("M-2022 UNKNOWN_DECODER", "`kafka-dump-log.sh`"),
            entry("M-2041 NOT_MIGRATED", "`moldau migrate imports`"),
            entry("M-2041 UNREADABLE_GROUP", "`moldau stream`"),
            entry("M-2060 NO_HISTORY", "`moldau history`"),
            entry("M-2060 SCHEMA_REGISTRY", "`moldau schema`, and other commands that use schemas"));
    private static final String SHARED = """

            ## Numbers with several meanings

            These errors keep their numbers, because scripts may test for them. Test for the name to tell them apart.

            | code | name | comes from |
            |---|---|---|
            """;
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
        assertEquals(new TreeSet<>(SHARING.keySet()), sharingANumber(descriptions.keySet()),
                "a new error needs a number of its own");
        page.append(rows(descriptions)).append(SHARED).append(rows(SHARING));
        page.append(PROTOCOL);
        for (short code : protocolCodes()) {
            page.append("| M-%d | `%s` | %s | %s |\n".formatted(1000 + code, Errors.name(code),
                    Errors.retriable(code) ? "yes" : "no", Errors.message(code)));
        }
        return page.toString();
    }

    private static Set<String> sharingANumber(Set<String> codes) {
        return codes.stream().collect(Collectors.groupingBy(code -> code.split(" ")[0])).values().stream()
                .filter(ofOneNumber -> ofOneNumber.size() > 1).flatMap(List::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String rows(Map<String, String> textsByCode) {
        return textsByCode.keySet().stream().sorted()
                .map(code -> "| " + code.replace(" ", " | `") + "` | " + textsByCode.get(code) + " |\n")
                .collect(Collectors.joining());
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
        var codes = new TreeSet<>(Set.of("M-2000 USAGE"));
        try (Stream<Path> files =
                Stream.concat(Files.walk(Page.ROOT.resolve("tools")), Files.walk(Page.ROOT.resolve("services")))) {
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
