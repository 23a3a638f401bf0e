package moldau.tables.columns;

import java.time.Instant;

/// What a column has for PostgreSQL's `-infinity` and `infinity`, so that comparisons come out as they do there. Python
/// and several engines know no other years.
public final class InfiniteTimes {
    public static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
    public static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999Z");

    private InfiniteTimes() {}
}
