package moldau.proxy;

import java.util.List;
import java.util.regex.Pattern;

/// A subscription's pattern for the classic group protocol, in which the member matches the topics. A short pattern can
/// take Java's matcher years, so its steps are counted.
final class TopicPattern {
    private static final int STEPS_MAX = 100_000;

    private final Pattern pattern;

    /// @throws IllegalArgumentException if it is no regular expression
    TopicPattern(String text) {
        pattern = Pattern.compile(text);
    }

    List<String> among(List<String> topics) {
        return topics.stream().filter(each -> pattern.matcher(new CountedName(each)).matches()).sorted().toList();
    }

    private static final class CountedName implements CharSequence {
        private final String name;
        private int steps;

        CountedName(String name) {
            this.name = name;
        }

        @Override
        public char charAt(int index) {
            if (++steps <= STEPS_MAX) return name.charAt(index);
            throw new ProxyError(ProxyError.INVALID, "topic_pattern takes too many steps to match; simplify it");
        }

        @Override
        public int length() {
            return name.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return name.subSequence(start, end);
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
