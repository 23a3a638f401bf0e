package moldau.cli.topic;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import moldau.base.failure.Failure;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;

/// Writes the records of inputs that can be read twice. All are converted and checked before any is sent, so that an
/// input with an error writes nothing and can be sent again when it is fixed. If the import stops later all the same,
/// [ImportProgress] lets the next one go on.
final class RecordImport {
    /// A record of an input, before and after `--encode`. Without that option the two are equal.
    record Row(Supplier<Event> read, Event encoded) {}

    /// A file, or a copy of standard input.
    interface Input {
        /// Returns the file name, or null for standard input.
        String name();

        /// Passes each record and its line number to `taker`. Every call yields the same records.
        void forEach(ObjLongConsumer<Row> taker);

        /// Describes the detected format for the user; null if nothing had to be detected.
        String reading();
    }

    private record Checked(Input input, long records) {}

    private final Terminal terminal;
    private final String topic;
    private final TopicRules rules;
    private final ImportProgress progress;
    private final List<Checked> inputs = new ArrayList<>();
    private long recordCount;

    RecordImport(Terminal terminal, String topic, TopicRules rules, ImportProgress progress) {
        this.terminal = terminal;
        this.topic = topic;
        this.rules = rules;
        this.progress = progress;
    }

    void check(Input input) {
        long before = recordCount;
        try {
            input.forEach((row, line) -> {
                recordCount++;
                rules.check(row.encoded, line);
                progress.see(row);
            });
        } catch (Failure bad) {
            throw unwritten(bad, input.name());
        }
        inputs.add(new Checked(input, recordCount - before));
    }

    /// @param name of the file at fault; null for standard input
    static Failure unwritten(Failure bad, String name) {
        if (name != null) bad.hint("in", name);
        return bad.hint("written", "nothing");
    }

    /// Sends what was checked, and says how each input was read.
    ///
    /// @return the number of records
    long send(PlacingProducer producer) {
        progress.begin();
        Deliveries deliveries = producer.deliveries();
        try {
            for (Checked each : inputs) send(each.input, producer);
            producer.flush();
            deliveries.check();
        } catch (RuntimeException e) {
            say(null, "the import stopped after " + (progress.passedOver() + deliveries.written()) + " of "
                    + recordCount + " records were acknowledged; " + (progress.canBeResumed()
                            ? "run it again to write only those that the topic lacks"
                            : "those stay in the topic, and more may have been written"));
            throw e;
        }
        progress.finish();
        producer.finish();
        if (progress.passedOver() > 0) {
            say(null, "resumed an import that had stopped: " + progress.passedOver() + " of " + recordCount
                    + " records were in the topic already");
        }
        for (Checked each : inputs) {
            if (each.input.reading() == null) continue;
            say(each.input.name(), each.records + (each.records == 1 ? " row" : " rows") + " to " + topic + "; "
                    + each.input.reading());
        }
        return deliveries.count();
    }

    private void send(Input input, PlacingProducer producer) {
        input.forEach((row, line) -> {
            if (!progress.isWritten(row.encoded)) {
                producer.send(row.encoded, input.name(), line);
            } else {
                // The earlier import may have written a tombstone, but not to all partitions of its key.
                producer.sendCopies(row.encoded, input.name(), line);
            }
            boolean isDue = progress.isCheckpointDue();
            if (isDue) producer.flush();
            producer.deliveries().check();
            if (isDue) progress.noteCheckpoint();
        });
    }

    private void say(String name, String line) {
        terminal.err().println("% " + (name == null ? "" : name + ": ") + line);
    }
}
