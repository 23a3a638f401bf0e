package moldau.broker.logging;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/// Logback without its search for a configuration, which reads annotations by reflection and costs
/// every start more than all other logging together. Chosen by [#install] or [#installForCommand]; where nobody calls
/// either, as in tests, logback starts its usual way and finds [LogbackSetup].
public final class LogProvider implements SLF4JServiceProvider {
    /// The slf4j we were written for.
    private static final String API_VERSION = "2.0.99";

    private static volatile boolean isQueued;

    private final LoggerContext context = new LoggerContext();
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final LogbackMDCAdapter mdc = new LogbackMDCAdapter();

    /// Called by slf4j.
    public LogProvider() {}

    /// To be called first thing in a process, before anything asks for a logger. The process has event loops, which
    /// must not wait for their output: see [QueuedAppender].
    public static void install() {
        isQueued = true;
        choose();
    }

    /// As [#install], but each line is written at once, because a command may end right after it.
    public static void installForCommand() {
        if (System.getProperty("slf4j.provider") == null) choose();
    }

    private static void choose() {
        System.setProperty("slf4j.provider", LogProvider.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }

    @Override
    public void initialize() {
        context.setName("default");
        context.setMDCAdapter(mdc);
        if (isQueued) {
            LogbackSetup.configure(context, new QueuedAppender(LogStream::stream),
                    new QueuedAppender(() -> System.err));
        } else {
            LogbackSetup.configureUnqueued(context);
        }
        context.start();
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return context;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return mdc;
    }

    @Override
    public String getRequestedApiVersion() {
        return API_VERSION;
    }
}
