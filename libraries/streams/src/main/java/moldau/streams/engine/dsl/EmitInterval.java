package moldau.streams.engine.dsl;

import java.util.Map;
import moldau.streams.StreamsConfig;

/// How often an operator scans its store for final window results or expired outer-join records. A scan for every
/// record would be too expensive. The test driver sets these intervals to 0, so that tests get results immediately.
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
