package moldau.cli.options;

import java.util.function.Predicate;

/// Derives the allowed number of positional arguments from a command's usage line, so that the parser and the help
/// cannot disagree.
final class UsageLine {
    private UsageLine() {}

    /// Returns the maximum number of positional arguments: one for `topic trim NAME --before offset [-p partition]`,
    /// two for `stream topology NAME|FILE [FILE]`, and any number for `consume TOPIC...`.
    ///
    /// @param takesValue whether the word after an option is its value
    static int wordsMax(String usage, Predicate<String> takesValue) {
        int end = usage.indexOf('\n');
        String[] parts = withoutOptionalOptions(end < 0 ? usage : usage.substring(0, end)).split(" ");
        int at = 0;
        while (at < parts.length && isOfName(parts[at])) at++;
        int count = 0;
        for (; at < parts.length; at++) {
            String part = parts[at];
            if (part.startsWith("-")) {
                if (takesValue.test(part)) at++;
            } else if (part.contains("...")) {
                return Integer.MAX_VALUE;
            } else if (!part.isEmpty()) {
                count++;
            }
        }
        return count;
    }

    private static String withoutOptionalOptions(String line) {
        var rest = new StringBuilder(line);
        for (int from; (from = rest.indexOf("[-")) >= 0; ) {
            int to = rest.indexOf("]", from);
            assert to > from : line;
            rest.delete(from, to < 0 ? rest.length() : to + 1);
        }
        return rest.toString();
    }

    private static boolean isOfName(String part) {
        return !part.isEmpty() && Character.isLowerCase(part.charAt(0)) && part.indexOf('|') < 0;
    }
}
