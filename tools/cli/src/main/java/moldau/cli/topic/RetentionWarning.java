package moldau.cli.topic;

import java.util.function.Supplier;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;

/// Warns once if retention will delete a record at once because of its old timestamp. It only warns, because streamed
/// input cannot be validated in advance, and failing midway would leave it partly written.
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
