package moldau.records.json;

import java.util.List;

/// Finds `NaN`, `Infinity` and `-Infinity` in JSON text. Python writes and reads them, and strict readers refuse them.
public final class NotFinite {
    private static final List<String> WORDS = List.of("NaN", "Infinity", "-Infinity");

    private NotFinite() {}

    /// Returns the same text with `null` in the place of each of them.
    public static String asNull(String json) {
        if (!json.contains("NaN") && !json.contains("Infinity")) return json;
        var strict = new StringBuilder();
        int copied = 0;
        boolean isInString = false;
        for (int at = 0; at < json.length(); at++) {
            char each = json.charAt(at);
            if (each == '"') isInString = !isInString;
            else if (isInString) at += each == '\\' ? 1 : 0;
            else if (wordAt(json, at) instanceof String word) {
                strict.append(json, copied, at).append("null");
                copied = at + word.length();
                at = copied - 1;
            }
        }
        return copied == 0 ? json : strict.append(json, copied, json.length()).toString();
    }

    public static boolean occursIn(String json) {
        return !asNull(json).equals(json);
    }

    private static String wordAt(String json, int at) {
        for (String each : WORDS) if (json.startsWith(each, at)) return each;
        return null;
    }
}
