package moldau.broker.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;
import moldau.base.audit.Outcome.Status;
import moldau.base.audit.Resource;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

class SchemaWritesTest {
    private static final Actor CLIENT = Actors.at("10.0.0.7", "CLIENTS");

    private final List<AuditEntry> entries = new ArrayList<>();
    private final SchemaWrites writes = new SchemaWrites(entries::add);

    SchemaWritesTest() {
        writes.describeBy((actor, _, _) -> new AuditEntry(
                actor, AuditEntry.Activity.CREATE, "RegisterSchema", new Resource("subject", "s"), Outcome.SUCCESS));
    }

    private SchemaWrites.Write write(int records) {
        return write(records, true);
    }

    private SchemaWrites.Write write(int records, boolean isFirst) {
        try (var builder = new BatchBuilder().begin()) {
            for (int i = 0; i < records; i++) builder.append(0, new byte[1], new byte[1]);
            return writes.begin(CLIENT, builder.build(Head.DEFAULT), isFirst);
        }
    }

    @Test
    void aBatchThatMayStayIsUnknownAndALostRaceHasNoEntry() {
        write(1).ended(Errors.NONE, true);
        write(1).ended(ConditionalBatch.NOT_THERE, false);
        write(1).ended(Errors.NOT_LEADER_OR_FOLLOWER, false);
        write(1).ended(Errors.NOT_LEADER_OR_FOLLOWER, true);
        write(1).ended(Errors.REQUEST_TIMED_OUT, false);

        assertEquals(List.of(Status.SUCCESS, Status.FAILURE, Status.UNKNOWN, Status.UNKNOWN),
                entries.stream().map(each -> each.outcome().status()).toList());
    }

    @Test
    void recordsBeyondTheLimitAreCounted() {
        write(SchemaWrites.RECORDS_MAX + 7).ended(Errors.NONE, true);

        assertEquals(SchemaWrites.RECORDS_MAX + 1, entries.size());
        assertEquals(Map.of("undescribed_records", "7"), entries.getLast().resource().details());

        write(3, false).ended(Errors.NONE, true);
        assertEquals(Map.of("undescribed_records", "3"), entries.getLast().resource().details());
    }

    @Test
    void bytesThatAreNoBatchHaveOneEntry() {
        writes.begin(CLIENT, ByteBuffer.allocate(100), true).ended(Errors.CORRUPT_MESSAGE, false);

        assertEquals(List.of(Map.of("undescribed_records", "unknown")),
                entries.stream().map(each -> each.resource().details()).toList());
    }
}
