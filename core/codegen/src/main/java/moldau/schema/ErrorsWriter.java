package moldau.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the error codes, two lines each, and writes the class `Errors`.
///
/// ```text
/// 3   UNKNOWN_TOPIC_OR_PARTITION retriable
///     This node does not hold that topic or partition.
/// ```
final class ErrorsWriter {
    static final String FILE = "error.codes";
    static final String CLASS = "moldau/wire/Errors.java";

    private static final Pattern HEAD = Pattern.compile("(-?\\d{1,4}) +([A-Z][A-Z_]*)( retriable)?");
    private static final Pattern SENTENCE = Pattern.compile(" {4}(\\S.*\\.)");

    private final List<Row> rows = new ArrayList<>();
    private final Code code = new Code();

    private record Row(int number, String name, boolean isRetriable, String sentence) {}

    /// @throws Complaint if a line is wrong
    ErrorsWriter(String text) {
        List<String> lines = text.lines().toList();
        var names = new HashSet<String>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isBlank() || lines.get(i).startsWith("#")) continue;
            Row row = row(lines, i);
            if (!rows.isEmpty() && row.number() <= rows.getLast().number()) {
                throw new Complaint(FILE, i + 1, "expected a number above " + rows.getLast().number());
            }
            if (!names.add(row.name())) throw new Complaint(FILE, i + 1, row.name() + " has a number already");
            rows.add(row);
            i++;
        }
    }

    private static Row row(List<String> lines, int at) {
        Matcher head = HEAD.matcher(lines.get(at));
        if (!head.matches()) throw new Complaint(FILE, at + 1, "expected: NUMBER NAME [retriable]");
        Matcher sentence = SENTENCE.matcher(at + 1 < lines.size() ? lines.get(at + 1) : "");
        if (!sentence.matches()) {
            throw new Complaint(FILE, at + 2, "expected the sentence of " + head.group(2) + ", after four spaces");
        }
        return new Row(Integer.parseInt(head.group(1)), head.group(2), head.group(3) != null, sentence.group(1));
    }

    /// Generates the source of the class. Call it only once.
    String java() {
        code.lines("// Generated from wire/src/main/schema/" + FILE + ": change it there.", "package moldau.wire;", "")
                .doc("The codes by which a response says what went wrong. They travel as `short`, so the constants"
                        + "\nare plain numbers, usable in a `switch`.")
                .lines("public final class Errors {", "private Errors() {}");
        for (Row row : rows) {
            code.line("").doc(row.sentence())
                    .line("public static final short " + row.name() + " = " + row.number() + ";");
        }
        lookUp("The code's name; `UNKNOWN_CODE_n` if we have not met it.", "String name",
                row -> quoted(row.name()), "\"UNKNOWN_CODE_\" + code");
        lookUp("Whether the same request may succeed later, by itself or once metadata is refreshed.",
                "boolean retriable", row -> "" + row.isRetriable(), "false");
        lookUp("One sentence for people.", "String message",
                row -> quoted(row.sentence()), "\"A code this version has not met: \" + code + \".\"");
        return code.line("}").toString();
    }

    private void lookUp(String doc, String method, Function<Row, String> value, String otherwise) {
        code.line("").doc(doc).lines("public static " + method + "(short code) {", "return switch (code) {");
        for (Row row : rows) code.line("case " + row.name() + " -> " + value.apply(row) + ";");
        code.lines("default -> " + otherwise + ";", "};", "}");
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
