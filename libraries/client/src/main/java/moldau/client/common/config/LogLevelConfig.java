package moldau.client.common.config;

import java.util.Set;

/// The levels that a broker's logger can be set to.
public class LogLevelConfig {
    public static final String FATAL_LOG_LEVEL = "FATAL";
    public static final String ERROR_LOG_LEVEL = "ERROR";
    public static final String WARN_LOG_LEVEL = "WARN";
    public static final String INFO_LOG_LEVEL = "INFO";
    public static final String DEBUG_LOG_LEVEL = "DEBUG";
    public static final String TRACE_LOG_LEVEL = "TRACE";
    public static final Set<String> VALID_LOG_LEVELS = Set.of(
            FATAL_LOG_LEVEL, ERROR_LOG_LEVEL, WARN_LOG_LEVEL, INFO_LOG_LEVEL, DEBUG_LOG_LEVEL, TRACE_LOG_LEVEL);
}
