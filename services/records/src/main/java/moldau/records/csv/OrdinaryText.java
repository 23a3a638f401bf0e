package moldau.records.csv;

/// Tells most texts by their two ends from all that a reader may take for something else: a formula, JSON, a number, a
/// boolean, a missing value, or a text with padding. That spares an export the questions about each of these.
final class OrdinaryText {
    /// The length of `infinity`, the longest word with a meaning.
    private static final int WORD_CHARS_MAX = 8;

    private OrdinaryText() {}

    /// @return false if the text needs a closer look
    static boolean is(String text) {
        if (text.isEmpty()) return false;
        char first = text.charAt(0);
        char last = text.charAt(text.length() - 1);
        boolean mayBeWord = text.length() <= WORD_CHARS_MAX;
        if (first >= '0' && first <= '9') return !mayBeWord && Character.isLetter(last);
        return Character.isLetter(first) && !(mayBeWord && beginsWord(first)) && !isPadding(last);
    }

    /// When letter case is ignored, the Turkish forms of I count as that letter.
    private static boolean beginsWord(char letter) {
        return switch (letter) {
            case 't', 'T', 'f', 'F', 'n', 'N', 'i', 'I', 'ı', 'İ' -> true;
            default -> false;
        };
    }

    private static boolean isPadding(char each) {
        return each <= ' ' || Character.isWhitespace(each);
    }
}
