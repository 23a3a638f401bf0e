package moldau.records.format;

import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressions;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Limits the CPU work of validating and comparing JSON Schemas. A short regular expression, or a few references that
/// each use the next twice, could otherwise take years.
final class JsonEffort {
    /// A step is a character that a pattern looks at.
    private static final long STEPS_MAX = 10_000_000;
    private static final long MORE_STEPS_PER_CHAR = 100;
    /// The budget of the running operation. It is a scoped value, because threads share a schema's compiled patterns.
    private static final ScopedValue<JsonEffort> CURRENT = ScopedValue.newInstance();

    private long left;

    static final class TooComplex extends RuntimeException {}

    private JsonEffort(long steps) {
        left = steps;
    }

    /// Runs `work` with a budget of steps.
    ///
    /// @param chars the length of the value being validated, which raises the budget
    /// @throws TooComplex if the work takes too many steps
    static <T> T bounded(int chars, Supplier<T> work) {
        return ScopedValue.where(CURRENT, new JsonEffort(STEPS_MAX + MORE_STEPS_PER_CHAR * chars)).call(work::get);
    }

    /// Returns the running operation's budget. Must be called inside [#bounded].
    static JsonEffort current() {
        return CURRENT.get();
    }

    void spend(int steps) {
        left -= steps;
        if (left < 0) throw new TooComplex();
    }

    /// Compiles a pattern as the validator does, but charges matching to the budget. Matching must happen inside
    /// [#bounded].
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
