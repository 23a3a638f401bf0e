package moldau.cli.topic;

import java.util.function.Supplier;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;

/// Says once that records with old timestamps will not stay. A stream cannot be checked before it is written, as an
/// import is, and stopping it midway would leave a part behind.
final class RetentionWarning {
    private final Terminal terminal;
    private final Supplier<TopicRules> lookup;
    /// Null until a record has a timestamp of its own.
    private TopicRules rules;
    private boolean hasWarned;

    RetentionWarning(Terminal terminal, Supplier<TopicRules> lookup) {
        this.terminal = terminal;
        this.lookup = lookup;
    }

    void check(Event event, long line) {
        if (hasWarned || event.timestampMs() == Event.NOW) return;
        if (rules == null) rules = lookup.get();
        hasWarned = rules.isExpired(event.timestampMs());
        if (hasWarned) {
            terminal.err().println("% line " + line + ": " + rules.expiry(event.timestampMs())
                    + "; to keep old records: " + rules.keepingCommand());
        }
    }
}
