package moldau.streams.engine.dsl;

import java.util.Map;

/// How often an operation looks in its store for results that are due by time. Each look reads the
/// store, so that doing it for every record would cost more than it brings. Tests want it every
/// time: the test driver sets these intervals to 0.
enum EmitInterval {
    WINDOWS("__emit.interval.ms.kstreams.windowed.aggregation__"),
    OUTER_JOINS("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__");

    private static final long DEFAULT_MS = 1000;

    private final String setting;

    EmitInterval(String setting) {
        this.setting = setting;
    }

    long ms(Map<String, Object> settings) {
        Object value = settings.get(setting);
        return value == null ? DEFAULT_MS : Long.parseLong(value.toString());
    }
}
