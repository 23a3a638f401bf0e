package moldau.broker.logging;

import org.slf4j.LoggerFactory;

/// Tells whether [LogLevels] can be used. An embedded node uses its host program's logging, where Logback may be
/// missing, so this class refers to none of Logback's types.
public final class Logback {
    /// The error for requests about log levels when Logback is not in use.
    public static final String MISSING =
            "This node is embedded in a program that does not use Logback. Set log levels in that program's logging"
                    + " configuration";

    private Logback() {}

    public static boolean isInUse() {
        return LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.");
    }
}
