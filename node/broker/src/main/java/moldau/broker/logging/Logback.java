package moldau.broker.logging;

import org.slf4j.LoggerFactory;

/// Whether [LogLevels] can be used. A node in a program's test logs by what the program chose, and logback may be
/// missing altogether; so this class names none of its types.
public final class Logback {
    /// Why levels are neither shown nor changed without it.
    public static final String MISSING =
            "This node is embedded in a program that does not use Logback. Set log levels in that program's logging"
                    + " configuration";

    private Logback() {}

    public static boolean isInUse() {
        return LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.");
    }
}
