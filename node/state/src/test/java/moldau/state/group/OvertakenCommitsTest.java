package moldau.state.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.wire.Errors;
import org.junit.jupiter.api.Test;

/// A commit that has timed out must not overwrite the one that its member has sent next, on a new connection.
class OvertakenCommitsTest {
    private static final long OLD = 100;
    private static final long NEW = 200;

    private final Stage stage = new Stage();
    private final List<String> members = stage.stableGroup(2);

    private short commit(int member, long connectedNanos, long offset) {
        stage.connectedNanos = connectedNanos;
        return stage.commit(Stage.committing("orders", 0, offset).withMemberId(members.get(member))
                .withGenerationIdOrMemberEpoch(1));
    }

    @Test
    void aLateCommitIsRefused() {
        commit(0, NEW, 9);

        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, commit(0, OLD, 7));
        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, commit(0, OLD, 8));
        assertEquals(9, stage.committedOffset("orders", 0));
    }

    @Test
    void aMemberRewindsOnItsConnection() {
        commit(0, NEW, 9);

        assertEquals(Errors.NONE, commit(0, NEW, 7));
        assertEquals(7, stage.committedOffset("orders", 0));
    }

    @Test
    void aMemberWithAPoolOfConnectionsAdvancesOnAny() {
        commit(0, NEW, 7);

        assertEquals(Errors.NONE, commit(0, OLD, 9));
        assertEquals(9, stage.committedOffset("orders", 0));
    }

    @Test
    void theConnectionsOfOtherMembersDoNotCount() {
        commit(0, NEW, 9);

        assertEquals(Errors.NONE, commit(1, OLD, 7));
        assertEquals(7, stage.committedOffset("orders", 0));
    }
}
