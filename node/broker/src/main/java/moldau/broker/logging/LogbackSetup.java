package moldau.broker.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import org.slf4j.Logger;

/// Configures logback without files: everything from INFO on goes to the process's [LogStream].
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class LogbackSetup extends ContextAwareBase implements Configurator {

    /// Called by logback's service loader.
    public LogbackSetup() {}

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        configureUnqueued(context);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    static void configureUnqueued(LoggerContext context) {
        configure(context, console(context, LogStream.target()), console(context, "System.err"));
    }

    static void configure(LoggerContext context, Appender<ILoggingEvent> out, Appender<ILoggingEvent> err) {
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(started(context, "console", out));
        // The clients of a program under `moldau run` must not write into its output.
        ch.qos.logback.classic.Logger clients = context.getLogger("moldau.client.events");
        clients.setLevel(Level.WARN);
        clients.setAdditive(false);
        clients.addAppender(started(context, "clients", err));
        // The HTTP server tells of each of its parts that starts.
        context.getLogger("org.eclipse.jetty").setLevel(Level.WARN);
        // At the level DEBUG, the HTTP client of buckets would log all that it sends, with records and session tokens.
        context.getLogger("org.apache.hc").setLevel(Level.ERROR);
        // Avro says that it ignores decimals with unusual scales, which the registry's decoder does read.
        context.getLogger("org.apache.avro.LogicalTypes").setLevel(Level.ERROR);
    }

    private static Appender<ILoggingEvent> started(LoggerContext context, String name, Appender<ILoggingEvent> it) {
        it.setContext(context);
        it.setName(name);
        it.start();
        return it;
    }

    private static ConsoleAppender<ILoggingEvent> console(LoggerContext context, String target) {
        LineEncoder encoder = new LineEncoder();
        encoder.setContext(context);
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setTarget(target);
        console.setEncoder(encoder);
        return console;
    }
}
