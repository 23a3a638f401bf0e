package moldau.streams.engine.task;

import java.util.ArrayList;
import java.util.List;
import moldau.client.common.header.Header;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;

/// Sends a task's changes to their changelogs, and holds them until the commit if the task defers results.
///
/// A store forgets a deferred result once it has been emitted. Without a transaction, a crash could leave that change
/// in the changelog while the result was still in the producer. The restored store would lack the result, and no input
/// that is processed again would bring it back. So the changes follow only when the brokers have the results.
///
/// A thread can commit only between records. If one call, as of a punctuator that clears a store, passes the limit, the
/// changes follow the results that were sent until then. Results that are in a cache at that moment are not protected.
final class HeldChanges {
    /// The approximate heap overhead of a change.
    private static final int CHANGE_BYTES = 96;
    private static final int HEADER_BYTES = 64;

    private record Change(String changelog, byte[] key, byte[] value, long timestampMs, Headers headers) {}

    private final TaskOutput output;
    private final int partition;
    private final long bytesMax;
    private List<Change> held = new ArrayList<>();
    private boolean isHolding;
    private long bytes;

    HeldChanges(TaskOutput output, int partition, long bytesMax) {
        this.output = output;
        this.bytesMax = bytesMax;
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
        if (bytes > bytesMax && output.awaitSent()) send();
        // A processor may yet change the headers of the record that it is working on.
        Headers copy = headers == null || !headers.iterator().hasNext() ? null : new RecordHeaders(headers);
        held.add(new Change(changelog, key, value, timestampMs, copy));
        bytes += CHANGE_BYTES + key.length + size(value);
        if (copy != null) for (Header each : copy) bytes += HEADER_BYTES + each.key().length() + size(each.value());
    }

    private static int size(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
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
