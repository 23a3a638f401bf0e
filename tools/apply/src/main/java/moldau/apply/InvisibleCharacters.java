package moldau.apply;

import java.util.Locale;
import java.util.Objects;
import moldau.base.Printable;

/// Finds the characters that a reader would overlook or take for a space. Text that was copied from a web page or a
/// chat brings them, and a quota or an ACL for a name with one would apply to nobody.
final class InvisibleCharacters {
    static final int NONE = -1;

    private static final int ASCII_END = 0x80;
    private static final int NON_JOINER = 0x200C;
    private static final int JOINER = 0x200D;

    private InvisibleCharacters() {}

    /// @return the first invisible character, or [#NONE]
    static int first(String text) {
        for (int at = 0; at < text.length(); ) {
            int each = text.codePointAt(at);
            if (each != ' ' && each != '\n' && !Printable.isVisible(each) && !isShapingJoiner(text, at)) return each;
            at += Character.charCount(each);
        }
        return NONE;
    }

    /// Between Persian or Indic letters, and between emoji, a joiner shows in the shape of its neighbours.
    private static boolean isShapingJoiner(String text, int at) {
        if (text.charAt(at) != JOINER && text.charAt(at) != NON_JOINER) return false;
        return at > 0 && at + 1 < text.length() && text.charAt(at - 1) >= ASCII_END && text.charAt(at + 1) >= ASCII_END;
    }

    static String named(int character) {
        String name = Objects.toString(Character.getName(character), "unassigned").toLowerCase(Locale.ROOT);
        return "the invisible character U+%04X (%s)".formatted(character, name);
    }
}
