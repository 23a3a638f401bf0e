package moldau.broker.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Errors;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteGroupsResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;
import org.junit.jupiter.api.Test;

class OpenChangesTest {
    private final List<AuditEntry> entries = new ArrayList<>();
    private final OpenChanges changes = new OpenChanges(entries::add, null);

    private OpenChanges.Open delete(String... groups) {
        return changes.begin(Actor.node("test"), new DeleteGroupsRequest(List.of(groups)), ClusterImage.EMPTY);
    }

    private static DeleteGroupsResponse answer(String group, short... errors) {
        var rows = new ArrayList<DeleteGroupsResponse.Group>();
        for (short each : errors) rows.add(new DeleteGroupsResponse.Group(group, each, null));
        return DeleteGroupsResponse.DEFAULT.withResults(rows);
    }

    private List<String> outcomes() {
        return entries.stream().map(it -> it.resource().name() + " " + it.outcome().status()).toList();
    }

    @Test
    void aChangeThatIsOpenWhenTheNodeStopsHasOneEntryWithAnUnknownOutcome() {
        delete("answered").ended(answer("answered", Errors.NONE));
        delete("postponed").withdraw();
        OpenChanges.Open late = delete("late");

        changes.close();
        late.ended(answer("late", Errors.NONE));

        assertEquals(List.of("answered SUCCESS", "late UNKNOWN"), outcomes());
    }

    @Test
    void neitherATimeoutNorAMissingRowCountsAsAFailure() {
        delete("slow", "missing").ended(answer("slow", Errors.REQUEST_TIMED_OUT));

        assertEquals(List.of("slow UNKNOWN", "missing UNKNOWN"), outcomes());
    }

    @Test
    void aRestoreHasTheOutcomeOfItsLastPieceOrOfOneThatFails() {
        var piece = WriteTxnMarkersRequest.Restore.DEFAULT;
        var done = WriteTxnMarkersResponse.Restored.DEFAULT;
        var restore = WriteTxnMarkersRequest.DEFAULT.withRestores(
                List.of(piece, piece.withPartitionIndex(1).withIsLast(true), piece.withPartitionIndex(2)));

        changes.begin(Actor.node("test"), restore, ClusterImage.EMPTY).ended(WriteTxnMarkersResponse.DEFAULT
                .withRestored(List.of(done, done, done.withErrorCode(Errors.CORRUPT_MESSAGE))));

        assertEquals(List.of("Restore {partitions=1} SUCCESS", "Restore {partitions=2} FAILURE"), entries.stream()
                .map(it -> it.operation() + " " + it.resource().details() + " " + it.outcome().status()).toList());
    }

    @Test
    void aRefusalOfTheSameNameDoesNotHideASuccess() {
        delete("twice").ended(answer("twice", Errors.NONE, Errors.GROUP_AUTHORIZATION_FAILED));

        assertEquals(List.of("twice SUCCESS"), outcomes());
    }
}
