package moldau.sql;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import moldau.records.format.JsonReading;
import moldau.records.format.TimeValue;
import moldau.records.value.TypeInference;

/// What SQL has to know about the values of a field, and their type does not tell. The notes do not depend on the order
/// of the values. The elements of a list share its notes. For one thread.
final class ValueNotes {
    /// The times that nanoseconds in 64 bits can count.
    private static final long NANOS_FROM = Instant.parse("1678-01-01T00:00:00Z").getEpochSecond();
    private static final long NANOS_UNTIL = Instant.parse("2262-01-01T00:00:00Z").getEpochSecond();

    /// A field that a schema declares as a text stays one, even if all its values are times.
    final TimeTexts texts = new TimeTexts();
    private final Map<String, ValueNotes> members = new HashMap<>();
    private ValueNotes entries;
    private int wholeDigits;
    /// The whole numbers that are nearer to zero than this add nothing to the notes.
    private long usualBelow;
    private boolean isExtreme;
    private boolean hasInfinity;

    ValueNotes member(String name) {
        return members.computeIfAbsent(name, _ -> new ValueNotes());
    }

    /// The notes of a map's values. They include those that were made while it was taken for a struct.
    ValueNotes entries() {
        if (entries == null) entries = new ValueNotes();
        members.values().forEach(entries::addAll);
        members.clear();
        return entries;
    }

    /// The most digits that a number has before its point.
    int wholeDigits() {
        return wholeDigits;
    }

    /// Whether a number has more digits than a double, or a time is beyond the nanoseconds of 64 bits.
    boolean isExtreme() {
        return isExtreme;
    }

    boolean hasInfinity() {
        return hasInfinity;
    }

    boolean covers(long number) {
        return number < usualBelow && number > -usualBelow || covers(BigDecimal.valueOf(number));
    }

    boolean covers(BigDecimal number) {
        return TypeInference.wholeDigits(number) <= wholeDigits && (isExtreme || JsonReading.fitsDouble(number));
    }

    boolean covers(TimeValue time) {
        return time.isInfinite() ? hasInfinity : isExtreme || !isFar(time);
    }

    /// @param text of a field that is not declared as a text
    boolean covers(String text) {
        return text.startsWith("20") || !(TimeValue.parse(text) instanceof TimeValue time) || covers(time);
    }

    /// @param scalar a leaf of a tree, unless its field is a text
    void add(Object scalar) {
        switch (scalar) {
            case Long number -> add(BigDecimal.valueOf(number));
            case BigDecimal number -> {
                addDigits(TypeInference.wholeDigits(number));
                isExtreme |= !JsonReading.fitsDouble(number);
            }
            case TimeValue time when time.isInfinite() -> hasInfinity = true;
            case TimeValue time -> isExtreme |= isFar(time);
            case String text -> add(TimeValue.parse(text));
            case null, default -> { }
        }
    }

    private void addDigits(int digits) {
        wholeDigits = Math.max(wholeDigits, digits);
        // A double holds each whole number up to 2 to the 53rd.
        usualBelow = wholeDigits == 0 ? 0 : (long) Math.min(Math.pow(10, wholeDigits), 1L << 53);
    }

    private static boolean isFar(TimeValue time) {
        return time.seconds() < NANOS_FROM || time.seconds() > NANOS_UNTIL;
    }

    void addAll(ValueNotes other) {
        texts.addAll(other.texts);
        other.members.forEach((name, each) -> member(name).addAll(each));
        if (other.entries != null) entries().addAll(other.entries);
        addDigits(other.wholeDigits);
        isExtreme |= other.isExtreme;
        hasInfinity |= other.hasInfinity;
    }
}
