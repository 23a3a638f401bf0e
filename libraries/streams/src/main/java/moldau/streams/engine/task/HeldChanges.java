package moldau.streams.engine.task;

import java.util.ArrayList;
import java.util.List;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;

/// Sends a task's changes to their changelogs, and holds them until the commit if the task defers results.
///
/// A store forgets a deferred result once it has been emitted. Without a transaction, a crash could leave that change
/// in the changelog while the result was still in the producer. The restored store would lack the result, and no input
/// that is processed again would bring it back. So the changes follow only when the brokers have the results.
final class HeldChanges {
    /// The approximate heap overhead of a change.
    private static final int CHANGE_BYTES = 96;

    private record Change(String changelog, byte[] key, byte[] value, long timestampMs, Headers headers) {}

    private final TaskOutput output;
    private final int partition;
    private List<Change> held = new ArrayList<>();
    private boolean isHolding;
    private long bytes;

    HeldChanges(TaskOutput output, int partition) {
        this.output = output;
        this.partition = partition;
    }

    void holdUntilCommits() {
        isHolding = output.mayLoseSomeRecords();
    }

    /// @param headers null if there are none
    void log(String changelog, byte[] key, byte[] value, long timestampMs, Headers headers) {
        if (!isHolding) {
            output.send(changelog, partition, key, value, timestampMs, headers);
            return;
        }
        // A processor may yet change the headers of the record that it is working on.
        held.add(new Change(changelog, key, value, timestampMs, headers == null ? null : new RecordHeaders(headers)));
        bytes += CHANGE_BYTES + key.length + (value == null ? 0 : value.length);
    }

    long bytes() {
        return bytes;
    }

    /// @return whether there were any
    boolean send() {
        List<Change> due = held;
        discard();
        for (Change each : due) {
            output.send(each.changelog, partition, each.key, each.value, each.timestampMs, each.headers);
        }
        return !due.isEmpty();
    }

    void discard() {
        held = new ArrayList<>();
        bytes = 0;
    }
}
