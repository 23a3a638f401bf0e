package moldau.cli.migrate;

/// Replaces the comments, strings and character literals of Java, Kotlin or Scala source with spaces. Positions are
/// preserved, so an index into the result is also valid in the original.
final class SourceText {
    private SourceText() {}

    static String codeOf(String source) {
        char[] code = source.toCharArray();
        int at = 0;
        while (at < code.length) {
            int end = endOfOther(source, at);
            if (end == at) {
                at++;
                continue;
            }
            for (int i = at; i < end; i++) if (code[i] != '\n' && code[i] != '\r') code[i] = ' ';
            at = end;
        }
        return new String(code);
    }

    /// Returns the end of the comment or literal that starts at `at`, or `at` if none starts there.
    private static int endOfOther(String source, int at) {
        return switch (source.charAt(at)) {
            case '/' -> source.startsWith("//", at) ? until(source, "\n", at, false)
                    : source.startsWith("/*", at) ? until(source, "*/", at + 2, false) : at;
            case '"' -> source.startsWith("\"\"\"", at)
                    ? until(source, "\"\"\"", at + 3, true) : closing(source, '"', at);
            case '\'' -> character(source, at);
            default -> at;
        };
    }

    private static int until(String source, String end, int from, boolean escapes) {
        int found = source.indexOf(end, from);
        while (escapes && found > 0 && source.charAt(found - 1) == '\\') found = source.indexOf(end, found + 1);
        return found < 0 ? source.length() : found + end.length();
    }

    /// Returns the end of a quoted literal. An unterminated literal ends with its line, so that one missing quote does
    /// not hide the rest of the file.
    private static int closing(String source, char quote, int at) {
        for (int i = at + 1; i < source.length(); i++) {
            char each = source.charAt(i);
            if (each == '\\') i++;
            else if (each == quote) return i + 1;
            else if (each == '\n') return i;
        }
        return source.length();
    }

    /// In Scala an apostrophe may also begin a symbol or a type.
    private static int character(String source, int at) {
        if (at + 2 < source.length() && source.charAt(at + 1) != '\\') {
            return source.charAt(at + 2) == '\'' ? at + 3 : at;
        }
        return closing(source, '\'', at);
    }
}
