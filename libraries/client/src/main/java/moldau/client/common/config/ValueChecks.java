package moldau.client.common.config;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/// The checks of [ConfigDef]'s validators. Each says what is wrong with a value, or gives null.
final class ValueChecks {
    static final String EMPTY = "it may not be empty";

    private ValueChecks() {
    }

    static Function<Object, String> range(Number min, Number max) {
        return value -> {
            if (!(value instanceof Number number)) return "it must be a number";
            if (min != null && number.doubleValue() < min.doubleValue()) return "it must be at least " + min;
            return max != null && number.doubleValue() > max.doubleValue() ? "it must be at most " + max : null;
        };
    }

    static Function<Object, String> oneOf(List<String> words) {
        return value -> value != null && words.contains(value) || value == null
                && words.stream().anyMatch(Objects::isNull)
                ? null : choose(words);
    }

    static Function<Object, String> oneOfIgnoringCase(List<String> words) {
        return value -> value instanceof String text && words.stream().anyMatch(text::equalsIgnoreCase)
                ? null : choose(words);
    }

    private static String choose(List<String> words) {
        return "choose among " + String.join(", ", words);
    }

    static Function<Object, String> items(List<String> words, boolean mayBeEmpty, boolean mayBeNull) {
        return value -> {
            if (!(value instanceof List<?> items)) return mayBeNull ? null : "it must be a list";
            if (items.isEmpty()) return mayBeEmpty ? null : EMPTY;
            if (new HashSet<>(items).size() < items.size()) return "it contains an item twice";
            if (items.stream().anyMatch(""::equals)) return "one of its items is empty";
            return words.isEmpty() || words.containsAll(items) ? null : choose(words);
        };
    }

    static String printable(Object value) {
        if (!(value instanceof String text)) return null;
        if (text.isEmpty()) return EMPTY;
        List<Integer> control = text.codePoints().filter(Character::isISOControl).boxed().toList();
        return control.isEmpty() ? null : "it contains the control characters " + control;
    }
}
