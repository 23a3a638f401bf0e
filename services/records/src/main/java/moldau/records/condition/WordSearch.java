package moldau.records.condition;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds a word in any letter case, also where JSON has escapes for its characters. Python writes each letter beyond
/// ASCII in that way, and PHP also each slash.
final class WordSearch {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|([\"\\\\/]))");

    private final String word;

    WordSearch(String word) {
        this.word = word.toLowerCase(Locale.ROOT);
    }

    /// Whether the text contains the word. Returns false for null.
    boolean isIn(String text) {
        return text != null && (isSpelledIn(text) || text.indexOf('\\') >= 0 && isSpelledIn(unescaped(text)));
    }

    private boolean isSpelledIn(String text) {
        return text.toLowerCase(Locale.ROOT).contains(word);
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                found.group(1) == null ? found.group(2) : Character.toString(Integer.parseInt(found.group(1), 16))));
    }
}
