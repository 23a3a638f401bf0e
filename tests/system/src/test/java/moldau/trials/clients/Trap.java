package moldau.trials.clients;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import moldau.client.Unreachable;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.WakeupException;
import moldau.client.config.PluginCalls;
import moldau.streams.errors.TaskMigratedException;

/// Makes a program's code throw at the sites that a test has chosen, once in each phase of a client's life.
final class Trap {
    enum Kind {
        RUNTIME(IllegalStateException::new),
        CHECKED(IOException::new),
        ERROR(NoClassDefFoundError::new),
        TIMEOUT(TimeoutException::new),
        WAKEUP(_ -> new WakeupException()),
        TASK_MIGRATED(TaskMigratedException::new),
        /// What a plug-in gets from a client of its own, and what the engine throws for a silent cluster.
        UNREACHABLE(Unreachable::new);

        private final Function<String, Throwable> maker;

        Kind(Function<String, Throwable> maker) {
            this.maker = maker;
        }
    }

    record Sprung(String site, Throwable thrown) {}

    final Kind kind;
    final List<Sprung> sprung = new CopyOnWriteArrayList<>();
    /// The plug-ins that were configured and not yet closed.
    final Set<Object> open = ConcurrentHashMap.newKeySet();
    /// Each as `PHASE SITE`.
    final Set<String> reached = ConcurrentHashMap.newKeySet();
    private final List<String> sites;
    private volatile String phase = "create";

    Trap(Kind kind, String... sites) {
        this.kind = kind;
        this.sites = List.of(sites);
    }

    void enter(String next) {
        phase = next;
    }

    void at(String site) {
        String now = phase + " " + site;
        if (!sites.contains(site) || !reached.add(now)) return;
        Throwable thrown = kind.maker.apply(now);
        sprung.add(new Sprung(site, thrown));
        throw PluginCalls.rethrow(thrown);
    }

    /// Whether `thrown` is in `told`: itself, as a cause or suppressed.
    static boolean carries(Throwable told, Throwable thrown) {
        if (told == null) return false;
        return told == thrown || carries(told.getCause(), thrown) || List.of(told.getSuppressed()).contains(thrown);
    }
}
