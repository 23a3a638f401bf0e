package moldau.trials.tools;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Valid inputs of an exact size or depth. They are ASCII, so that a character is a byte.
final class LimitInputs {
    private static final int LINE_CHARS = 1_000;
    private static final int ANCHORED_VALUES = 1_000;

    private LimitInputs() {}

    /// A text of this length, with as much of the filling between its start and its end as that takes.
    static String filled(String start, char filling, String end, int length) {
        return start + String.valueOf(filling).repeat(length - start.length() - end.length()) + end;
    }

    /// Appends lines of comments, as YAML and properties have them.
    static String withComments(String start, int length) {
        int missing = length - start.length();
        String line = filled("", '#', "\n", LINE_CHARS);
        return start + line.repeat(missing / LINE_CHARS) + "#".repeat(missing % LINE_CHARS);
    }

    static String nested(String opening, String innermost, String closing, int levels) {
        return opening.repeat(levels) + innermost + closing.repeat(levels);
    }

    static String joined(int count, String separator, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }

    /// A row whose four cells have this many characters together.
    static String csvRow(int chars) {
        return "a,b,c,d\n" + ("x".repeat(chars / 4) + ",").repeat(3) + "x".repeat(chars - chars / 4 * 3) + "\n";
    }

    /// Declares one topic. Only merges nest deeply in a valid file.
    static String yamlOfDepth(String topic, int levels) {
        return "topics: " + nested("{<<: ", "{" + topic + ": }", "}", levels - 2);
    }

    /// Declares one topic, and merges empty maps into the section. Aliases stand for most of them.
    static String yamlOfValues(String topic, int count) {
        String anchored = "&empty {<<: [" + "{}, ".repeat(ANCHORED_VALUES - 2) + "]}";
        // The four are the file, its section, the topic and the list of merges.
        int missing = count - 4 - ANCHORED_VALUES;
        return "topics:\n  " + topic + ":\n  <<: [" + anchored + ", *empty ".repeat(missing / ANCHORED_VALUES)
                + ", {}".repeat(missing % ANCHORED_VALUES) + "]\n";
    }

    /// The file of `kafka-delete-records.sh`, which deletes nothing.
    static String offsetsOf(String topic, int length) {
        return filled("{\"partitions\":[{\"topic\":\"" + topic + "\",\"partition\":0,\"offset\":0}]", ' ', "}", length);
    }

    /// A line in the format `combined`, whose user agent takes the room.
    static String accessLogLine(int length) {
        return filled("192.0.2.1 - - [04/Mar/2026:10:30:00 +0000] \"GET /long HTTP/1.1\" 200 5 \"-\" \"Mozilla/5.0 ",
                'x', "\"", length);
    }
}
