package moldau.records.jsonschema;

import java.util.function.Supplier;

/// Limits the CPU work of validating and comparing JSON Schemas. A pattern with back-references, or a few choices that
/// each use the next twice, could otherwise take years.
final class JsonEffort {
    /// A step is a character that a pattern looks at.
    private static final long STEPS_MAX = 10_000_000;
    private static final long MORE_STEPS_PER_CHAR = 100;
    /// The budget of the running operation. It is a scoped value, because threads share a schema's compiled patterns.
    private static final ScopedValue<JsonEffort> CURRENT = ScopedValue.newInstance();

    /// The budget of which this one is a part; null if it is the whole.
    private final JsonEffort whole;
    private long left;

    static final class TooComplex extends RuntimeException {}

    private JsonEffort(JsonEffort whole, long steps) {
        this.whole = whole;
        left = steps;
    }

    /// Runs `work` with a budget of steps.
    ///
    /// @param chars the length of the value being validated, which raises the budget
    /// @throws TooComplex if the work takes too many steps
    static <T> T bounded(int chars, Supplier<T> work) {
        var effort = new JsonEffort(null, STEPS_MAX + MORE_STEPS_PER_CHAR * chars);
        return ScopedValue.where(CURRENT, effort).call(work::get);
    }

    /// Returns the running operation's budget. Must be called inside [#bounded].
    static JsonEffort current() {
        return CURRENT.get();
    }

    /// Returns a smaller budget for one attempt, whose steps count here too.
    JsonEffort part(long steps) {
        return new JsonEffort(this, steps);
    }

    void spend(long steps) {
        if (whole != null) whole.spend(steps);
        left -= steps;
        if (left < 0) throw new TooComplex();
    }
}
