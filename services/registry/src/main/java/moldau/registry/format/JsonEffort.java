package moldau.registry.format;

import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressions;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Bounds the work that a JSON Schema makes. A short pattern, or a few references that each name the next twice, may
/// ask for years of it.
final class JsonEffort {
    /// A step is a character that a pattern looks at.
    private static final long STEPS_MAX = 10_000_000;
    private static final long MORE_STEPS_PER_CHAR = 100;
    /// The validator's patterns belong to a schema, which threads share.
    private static final ScopedValue<JsonEffort> CURRENT = ScopedValue.newInstance();

    private long left;

    static final class TooInvolved extends RuntimeException {}

    private JsonEffort(long steps) {
        left = steps;
    }

    /// @param chars of the value that is judged
    /// @throws TooInvolved if the work takes too many steps
    static <T> T bounded(int chars, Supplier<T> work) {
        return ScopedValue.where(CURRENT, new JsonEffort(STEPS_MAX + MORE_STEPS_PER_CHAR * chars)).call(work::get);
    }

    /// Within [#bounded] only.
    static JsonEffort current() {
        return CURRENT.get();
    }

    void spend(int steps) {
        left -= steps;
        if (left < 0) throw new TooInvolved();
    }

    /// As the validator's own, but it matches within [#bounded] only.
    static RegularExpression pattern(String text) {
        Pattern pattern = Pattern.compile(RegularExpressions.replaceLongformCharacterProperties(
                RegularExpressions.replaceDollarAnchors(text)));
        return value -> pattern.matcher(new CountedText(value, current())).find();
    }

    private record CountedText(String text, JsonEffort effort) implements CharSequence {
        @Override
        public char charAt(int index) {
            effort.spend(1);
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
