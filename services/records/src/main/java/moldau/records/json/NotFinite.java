package moldau.records.json;

/// Finds `NaN`, `Infinity` and `-Infinity` in JSON text. Python writes and reads them, and strict readers refuse them.
public final class NotFinite {
    private NotFinite() {}

    public static boolean occursIn(String json) {
        boolean isInString = false;
        for (int at = 0; at < json.length(); at++) {
            char each = json.charAt(at);
            if (each == '"') isInString = !isInString;
            else if (isInString) at += each == '\\' ? 1 : 0;
            else if (json.startsWith("NaN", at) || json.startsWith("Infinity", at)) return true;
        }
        return false;
    }
}
