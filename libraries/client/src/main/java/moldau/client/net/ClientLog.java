package moldau.client.net;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import moldau.client.net.ClientEvent.Urgency;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes one client's [ClientEvent]s to the program's log, and summarizes repeats. Callable from any thread.
public final class ClientLog {

    static final long SUMMARY_MS = 30_000;
    static final int SUBJECTS_MAX = 100;
    /// A trouble lasts when it has come this often over this time, without a longer break.
    private static final int LASTING_TIMES = 3;
    private static final long LASTING_MS = 2_000;
    private static final long BREAK_MS = 10_000;
    private static final String LOGGERS = "moldau.client.events.";

    private static volatile boolean areAllSilent;

    private record Trouble(ClientEvent event, Object subject) {}

    /// The repeats of one trouble since its last line.
    private static final class Repeats {
        long sinceMs;
        long lastMs;
        long count;
        boolean isLogged;
    }

    private final String prefix;
    private final LongSupplier nowMs;
    private final BiConsumer<ClientEvent, String> lines;
    private final Map<Trouble, Repeats> troubles = new HashMap<>();
    private volatile boolean isSilent;

    ClientLog(String clientId, LongSupplier nowMs) {
        this(clientId, nowMs, ClientLog::write);
        isSilent = areAllSilent;
    }

    ClientLog(String clientId, LongSupplier nowMs, BiConsumer<ClientEvent, String> lines) {
        this.prefix = clientId == null || clientId.isEmpty() ? "" : "[" + clientId + "] ";
        this.nowMs = nowMs;
        this.lines = lines;
    }

    /// Silences the clients that this process opens from now on, for a command that reports failures in its own words.
    public static void silenceAll() {
        areAllSilent = true;
    }

    void silence() {
        isSilent = true;
    }

    private static void write(ClientEvent event, String line) {
        // The replacement jars rename the constant, which they could not find as a part of a concatenation.
        Logger logger = LoggerFactory.getLogger(LOGGERS.concat(event.area));
        if (event.urgency == Urgency.NEWS) logger.info("{}", line);
        else logger.warn("{}", line);
    }

    /// Logs an event that concerns the whole client, or that is never summarized.
    public void tell(ClientEvent event, String what) {
        tell(event, "", what);
    }

    /// @param subject events with an equal subject, such as a broker or a topic, count as repeats
    /// @param what a sentence with the cause
    /// @return whether a line was written
    public boolean tell(ClientEvent event, Object subject, String what) {
        if (isSilent) return false;
        String summary = switch (event.urgency) {
            case NEWS, EACH_A_WARNING -> "";
            case WARNING, WARNING_IF_LASTING -> count(new Trouble(event, subject));
        };
        if (summary == null) return false;
        String line = prefix + what + (what.endsWith(".") ? " " : ". ") + summary + event.advice;
        // Names and a broker's messages may have line breaks, which must not look like further entries of the log.
        lines.accept(event, line.strip().replaceAll("\\p{Cntrl}", " "));
        return true;
    }

    /// @return what the line says about repeats; null if it is not time for a line
    private synchronized String count(Trouble trouble) {
        long atMs = nowMs.getAsLong();
        if (!troubles.containsKey(trouble)) troubles.values().removeIf(each -> atMs - each.lastMs > 2 * SUMMARY_MS);
        boolean hasRoom = troubles.size() < SUBJECTS_MAX || troubles.containsKey(trouble);
        Repeats its = troubles.computeIfAbsent(hasRoom ? trouble : new Trouble(trouble.event, ""), _ -> new Repeats());
        boolean isNew = its.isLogged ? atMs - its.lastMs > 2 * SUMMARY_MS
                : its.count == 0 || atMs - its.lastMs > BREAK_MS;
        if (isNew) {
            its.sinceMs = atMs;
            its.count = 0;
            its.isLogged = false;
        }
        its.lastMs = atMs;
        long count = ++its.count;
        long forMs = atMs - its.sinceMs;
        boolean isDue = its.isLogged ? forMs >= SUMMARY_MS
                : trouble.event.urgency == Urgency.WARNING || count >= LASTING_TIMES && forMs >= LASTING_MS;
        if (!isDue) return null;
        its.sinceMs = atMs;
        its.count = 0;
        its.isLogged = true;
        return count == 1 ? "" : "This has happened " + count + " times in " + forMs / 1_000 + " s. ";
    }
}
