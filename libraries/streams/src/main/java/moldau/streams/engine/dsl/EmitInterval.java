package moldau.streams.engine.dsl;

import java.util.Map;
import moldau.streams.StreamsConfig;

/// How often an operation looks in its store for results that are due by time. Each look reads the
/// store, so that doing it for every record would cost more than it brings. Tests want it every
/// time: the test driver sets these intervals to 0.
enum EmitInterval {
    WINDOWS(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION),
    OUTER_JOINS(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX);

    private static final long DEFAULT_MS = 1000;

    private final String setting;

    EmitInterval(String setting) {
        this.setting = setting;
    }

    long ms(Map<String, Object> settings) {
        return StreamsConfig.InternalConfig.getLong(settings, setting, DEFAULT_MS);
    }
}
