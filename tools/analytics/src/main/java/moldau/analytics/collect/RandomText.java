package moldau.analytics.collect;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tells a generated code from a name that a person has written, such as an article's slug.
final class RandomText {
    /// A shorter code could be guessed, so it is no secret by itself.
    private static final int CHARS_MIN = 16;
    private static final Pattern CODE_CHARS = Pattern.compile("[\\w.=:+~-]+");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern HEX = Pattern.compile("(?=.*\\d)(?=.*[a-fA-F])\\p{XDigit}{16,}(?:\\.\\w{1,5})?");
    /// A word in lower case, with a capital or in upper case, or a number.
    private static final Pattern PIECE = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\\d+");
    private static final Pattern SPEAKABLE = Pattern.compile("(?i)(?=.*[aeiouy])(?!.*[^aeiouy]{5})[a-z]{3,}");
    private static final Pattern SEPARATORS = Pattern.compile("[\\W_]+");
    /// Such as `ec2` or `i18n`.
    private static final int ABBREVIATION_CHARS_MAX = 4;
    private static final int TITLE_WORDS_MIN = 3;
    private static final int SEAMS_MIN = 4;
    private static final double WORDS_SHARE_MIN = 0.6;

    private RandomText() {}

    /// Whether a segment of a path is a code, wherever it stands.
    static boolean isCode(String text) {
        if (text.length() < CHARS_MIN || !CODE_CHARS.matcher(text).matches()) return false;
        if (UUID.matcher(text).lookingAt() && text.length() <= 42 || HEX.matcher(text).matches()) return true;
        return seams(text) >= Math.max(SEAMS_MIN, text.length() / 5) && !isMostlyWords(text) && !isTitle(text);
    }

    /// Whether a segment is a code, in a place where one is expected.
    static boolean mayBeCode(String text) {
        return isCode(text) || text.length() >= CHARS_MIN && CODE_CHARS.matcher(text).matches()
                && (seams(text) > 0 || text.chars().allMatch(Character::isDigit)) && !isMostlyWords(text);
    }

    /// Blogs append a short id to an article's title.
    private static boolean isTitle(String text) {
        return SEPARATORS.splitAsStream(text).allMatch(part -> part.length() < CHARS_MIN)
                && SEPARATORS.splitAsStream(text).filter(SPEAKABLE.asMatchPredicate()).count() >= TITLE_WORDS_MIN;
    }

    /// Counts the places where letters meet digits or the case changes, with no separator between.
    private static int seams(String text) {
        return SEPARATORS.splitAsStream(text)
                .mapToInt(part -> Math.max(0, (int) PIECE.matcher(part).results().count() - 1)).sum();
    }

    /// A piece between separators counts whole, because slugs have numbers and short words too.
    private static boolean isMostlyWords(String text) {
        int all = 0;
        int inWords = 0;
        for (String part : SEPARATORS.split(text)) {
            all += part.length();
            for (Matcher piece = PIECE.matcher(part); piece.find(); ) {
                boolean standsAlone = piece.group().length() == part.length() && part.length() < CHARS_MIN
                        || part.length() <= ABBREVIATION_CHARS_MAX;
                boolean isWord = SPEAKABLE.matcher(piece.group()).matches()
                        && Character.isLowerCase(piece.group().charAt(1));
                if (standsAlone || isWord) inWords += piece.group().length();
            }
        }
        return inWords >= WORDS_SHARE_MIN * all;
    }
}
