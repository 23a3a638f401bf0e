package moldau.broker.audit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.audit.Actor;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.base.fault.Malformed;
import moldau.broker.connection.Request;
import moldau.wire.Errors;
import moldau.wire.batch.Batches;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.batch.Records;

/// Records the changes of schemas that a client, such as `moldau schema`, produces straight to the registry's topic.
/// A node's registry records its own, because only it knows their callers. Called on the event loop of the request.
public final class SchemaWrites {
    /// Further records of a batch are only counted, so that one batch cannot fill the audit log.
    static final int RECORDS_MAX = 1_000;
    /// A compressed batch is unpacked no further than this, because its event loop has other work.
    private static final int UNPACKED_BYTES_MAX = 4 << 20;

    /// Knows the format of the registry's records, which the broker does not.
    @FunctionalInterface
    public interface Describer {
        /// @param value null for a tombstone
        /// @return the entry of the record if it is stored, or null if it changes nothing
        /// @throws IllegalArgumentException if the record cannot be understood
        AuditEntry entry(Actor actor, byte[] key, byte[] value);
    }

    private final Audit audit;
    private final boolean isOn;
    /// Null until the node has a registry.
    private volatile Describer describer;

    SchemaWrites(Audit audit) {
        this.audit = audit;
        this.isOn = audit.isOn();
    }

    public void describeBy(Describer describer) {
        this.describer = describer;
    }

    /// Whether the batches that this request has for this topic get entries here.
    public boolean watches(Request request, String topic) {
        return isOn && topic.equals(ConditionalBatch.TOPIC) && !request.isOfNode();
    }

    /// The changes of one batch, which wait for their outcome.
    public final class Write {
        private final List<AuditEntry> entries = new ArrayList<>();

        /// Whether the batch must be refused, because its entries could not be written.
        public boolean isRefused() {
            return !entries.isEmpty() && audit.refusesChanges();
        }

        /// @param isAppended whether the batch is in the leader's log, where it may stay in spite of an error
        public void ended(short error, boolean isAppended) {
            // The conditional write has lost a race. The client decides again, and its next batch is audited instead.
            if (error == ConditionalBatch.NOT_THERE) return;
            Outcome outcome = error == Errors.NONE ? Outcome.SUCCESS : new Outcome(
                    isAppended || error == Errors.REQUEST_TIMED_OUT ? Outcome.Status.UNKNOWN : Outcome.Status.FAILURE,
                    Errors.name(error), "");
            for (AuditEntry each : entries) audit.record(each.withOutcome(outcome));
        }
    }

    /// Records that cannot be described share one entry about the topic, so that no change goes without an entry.
    ///
    /// @param sent not yet validated
    /// @param isFirst whether the request has no earlier batch for the topic. The registry has one partition, so
    ///     further batches are only counted.
    public Write begin(Actor actor, ByteBuffer sent, boolean isFirst) {
        var write = new Write();
        int count = -1;
        int described = 0;
        try (var records = new Records(UNPACKED_BYTES_MAX)) {
            Batches batches = new Batches().over(sent);
            if (batches.next() && !batches.batch().isLegacy() && batches.batch().isIntact()) {
                count = batches.batch().recordCount();
                records.over(batches.batch(), UNPACKED_BYTES_MAX);
                for (int i = 0; isFirst && i < RECORDS_MAX && records.next(); i++) {
                    if (describe(actor, records, write.entries)) described++;
                }
            }
        } catch (Malformed _) {
            // Validation decides whether the batch is damaged, or only too large for this class.
        }
        if (described != count) {
            Resource topic = Resource.topic(ConditionalBatch.TOPIC)
                    .with("undescribed_records", count < 0 ? "unknown" : count - described);
            write.entries.add(new AuditEntry(actor, Activity.UPDATE, "Produce", topic, Outcome.SUCCESS));
        }
        return write;
    }

    /// @return whether the current record was understood
    private boolean describe(Actor actor, Records records, List<AuditEntry> to) {
        if (describer == null || !records.hasKey()) return false;
        try {
            if (describer.entry(actor, records.keyBytes(), records.valueBytes()) instanceof AuditEntry it) to.add(it);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
