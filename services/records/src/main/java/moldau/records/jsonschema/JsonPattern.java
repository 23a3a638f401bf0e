package moldau.records.jsonschema;

import com.networknt.schema.SchemaException;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressions;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import moldau.base.Printable;
import moldau.records.format.LargeStack;

/// A regular expression of a JSON Schema. Matching must happen inside [JsonEffort#bounded].
///
/// Java's matcher knows look-around and back-references, and is the fastest and smallest for usual patterns. But it
/// recurses for each repetition of a group, and can backtrack for years. So it gets few steps, and then RE2/J decides,
/// in linear time and without recursion. What RE2/J cannot express gets a large stack and all steps that are left.
final class JsonPattern implements RegularExpression {
    private static final int FIRST_STEPS = 1_000;
    private static final int FIRST_STEPS_PER_CHAR = 20;
    /// RE2/J writes counted repetitions out, so nested ones could fill the heap.
    private static final int INSTRUCTIONS_MAX = 500_000;
    /// Only some instructions of RE2/J are active at each character.
    private static final int INSTRUCTIONS_PER_STEP = 10;
    /// Enough for several hundred thousand repetitions.
    private static final LargeStack LARGE_STACK = new LargeStack(256 << 20);
    private static final Pattern COUNT = Pattern.compile("(\\))?\\{(?:\\d*,)?(\\d{1,9}),?}");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(?![dD][89a-fA-F])(\\p{XDigit}{4})|.)");
    /// Matches an escape too, so that its bracket is not taken for the start of a class.
    private static final Pattern CLASS = Pattern.compile("\\\\.|\\[(?:\\\\.|[^]\\\\])*+]");
    private static final Pattern DOT = Pattern.compile(CLASS + "|(\\.)");

    private final Pattern pattern;

    JsonPattern(String text) {
        try {
            pattern = Pattern.compile(RegularExpressions.replaceLongformCharacterProperties(
                    RegularExpressions.replaceDollarAnchors(withoutEmptyClasses(text))));
        } catch (PatternSyntaxException e) {
            throw new SchemaException(
                    "the pattern '" + Printable.of(text) + "' is no regular expression: " + e.getDescription());
        }
    }

    /// In JavaScript, `[^]` is any character and `[]` is none. Java takes a bracket in that place for a member, and
    /// so did earlier releases: a pattern that Java can read keeps its meaning.
    private static String withoutEmptyClasses(String text) {
        if (!text.contains("[^]") && !text.contains("[]")) return text;
        try {
            Pattern.compile(text);
            return text;
        } catch (PatternSyntaxException _) {
            return CLASS.matcher(text).replaceAll(it -> Matcher.quoteReplacement(switch (it.group()) {
                case "[^]" -> "[\\s\\S]";
                case "[]" -> "[^\\s\\S]";
                default -> it.group();
            }));
        }
    }

    @Override
    public boolean matches(String text) {
        JsonEffort effort = JsonEffort.current();
        try {
            return find(text, effort.part(FIRST_STEPS + (long) FIRST_STEPS_PER_CHAR * text.length()));
        } catch (StackOverflowError | JsonEffort.TooComplex _) {
            com.google.re2j.Pattern linear = linear();
            if (linear == null) return findOnLargeStack(text, effort);
            effort.spend(linear.programSize() * (1L + text.length() / INSTRUCTIONS_PER_STEP));
            return linear.matcher(text).find();
        }
    }

    private boolean find(String text, JsonEffort effort) {
        return pattern.matcher(new CountedText(text, effort)).find();
    }

    private boolean findOnLargeStack(String text, JsonEffort effort) {
        try {
            return LARGE_STACK.call(() -> find(text, effort));
        } catch (StackOverflowError _) {
            throw new JsonEffort.TooComplex();
        }
    }

    /// Returns null if RE2/J cannot express the pattern. It has another escape for characters, and its dot also matches
    /// line ends other than the line feed.
    private com.google.re2j.Pattern linear() {
        if (instructionsAtMost() > INSTRUCTIONS_MAX) return null;
        String escaped = ESCAPE.matcher(pattern.pattern()).replaceAll(it -> it.group(1) == null ? "$0" : "\\\\x{$1}");
        String inLine = Matcher.quoteReplacement("[^\\n\\r\\x{85}\\x{2028}\\x{2029}]");
        try {
            return com.google.re2j.Pattern.compile(escaped.contains("(?s") ? escaped
                    : DOT.matcher(escaped).replaceAll(it -> it.group(1) == null ? "$0" : inLine));
        } catch (com.google.re2j.PatternSyntaxException _) {
            return null;
        }
    }

    private double instructionsAtMost() {
        double size = pattern.pattern().length();
        for (MatchResult each : COUNT.matcher(pattern.pattern()).results().toList()) {
            int count = Math.max(1, Integer.parseInt(each.group(2)));
            size = each.group(1) == null ? size + count : size * count;
        }
        return size;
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
