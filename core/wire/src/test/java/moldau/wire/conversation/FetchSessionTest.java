package moldau.wire.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import org.junit.jupiter.api.Test;

final class FetchSessionTest {
    private static final Uuid ID = new Uuid(7, 7);
    private static final int SESSION = 5;

    private final FetchSession<Asked> session = new FetchSession<>();
    private final Asked first = new Asked(ID, 0);
    private final Asked second = new Asked(ID, 1);

    private static final class Asked extends FetchSession.Member {
        long offset;
        private long told = -1;

        Asked(Uuid topicId, int partition) {
            super("t", topicId, partition);
        }

        @Override
        protected boolean note(int bytesMax) {
            boolean isNews = told != offset;
            told = offset;
            return isNews;
        }

        @Override
        protected FetchRequest.Partition row() {
            return FetchRequest.Partition.DEFAULT.withPartition(partition()).withFetchOffset(told);
        }
    }

    /// As `session/epoch`, then what is asked, then what is forgotten.
    private String ask(Asked... wanted) {
        return text(session.request(FetchRequest.DEFAULT, List.of(wanted), 1));
    }

    private String askChanges(Asked... changed) {
        return text(session.requestChanges(FetchRequest.DEFAULT, List.of(changed), 1));
    }

    private static String text(FetchRequest request) {
        var text = new StringBuilder(request.sessionId() + "/" + request.sessionEpoch());
        for (var topic : request.topics()) {
            for (var each : topic.partitions()) {
                text.append(" ").append(each.partition()).append("@").append(each.fetchOffset());
            }
        }
        for (var topic : request.forgottenTopicsData()) text.append(" -").append(topic.partitions());
        return text.toString();
    }

    private void answered(int sessionId) {
        session.answered(FetchResponse.DEFAULT.withSessionId(sessionId));
    }

    @Test
    void aRequestOfChangesKeepsTheOtherMembersUntilTheyAreRemoved() {
        askChanges(first, second);
        answered(SESSION);
        second.offset = 25;
        assertEquals("5/1 1@25", askChanges(second));
        answered(SESSION);

        session.remove(first);

        assertEquals("5/2 -[0]", askChanges());
    }

    @Test
    void aNodeWithoutSessionsIsAskedForAllMembersWithTheServedOnesLast() {
        askChanges(first, second);
        answered(0);
        first.offset = 25;

        assertEquals("0/0 1@0 0@25", askChanges(first));
    }

    @Test
    void aChangeThatReplacesAMemberOpensASessionWithAllMembers() {
        askChanges(first, second);
        answered(SESSION);

        session.remove(second);

        assertEquals("5/0 0@0 1@0", askChanges(new Asked(ID, 1)));
    }

    @Test
    void onlyWhatMovedIsToldAgain() {
        assertEquals("0/0 0@0 1@0", ask(first, second));
        answered(SESSION);
        second.offset = 25;

        assertEquals("5/1 1@25", ask(first, second));
    }

    @Test
    void whatIsNotWantedAnyMoreIsForgottenAndCanComeBack() {
        ask(first, second);
        answered(SESSION);

        assertEquals("5/1 -[1]", ask(first));
        answered(SESSION);
        assertEquals("5/2 1@0", ask(first, second));
    }

    @Test
    void aTopicMadeAnewIsAnotherTopic() {
        ask(first);
        answered(SESSION);

        assertEquals("5/1 0@0 -[0]", ask(new Asked(new Uuid(8, 8), 0)));
    }

    @Test
    void whoGoesToAnotherNodeIsForgottenByTheFirst() {
        ask(first, second);
        answered(SESSION);

        new FetchSession<Asked>().request(FetchRequest.DEFAULT, List.of(second), 1);

        assertNull(session.member(FetchResponse.Topic.DEFAULT.withTopicId(ID), 1));
        assertEquals("5/1 -[1]", ask(first));
    }

    @Test
    void aSessionTheNodeForgotIsBegunAnew() {
        ask(first);
        answered(SESSION);
        ask(first);

        assertTrue(session.refused(Errors.FETCH_SESSION_ID_NOT_FOUND));
        assertEquals("0/0 0@0", ask(first));
        assertFalse(session.refused(Errors.FETCH_SESSION_ID_NOT_FOUND));
    }

    @Test
    void aLostAnswerEndsTheOldSessionWithAFullRequest() {
        ask(first);
        answered(SESSION);
        ask(first);

        session.reset();

        assertEquals("5/0 0@0", ask(first));
    }

    @Test
    void aNodeWithoutSessionsIsToldEverythingEachTime() {
        ask(first);
        answered(0);

        assertEquals("0/0 0@0", ask(first));
    }

    @Test
    void anOlderNodeAnswersByName() {
        var nameless = new Asked(Uuid.ZERO, 2);
        ask(first, nameless);
        var byName = FetchResponse.Topic.DEFAULT.withTopic("t");

        assertSame(first, session.member(byName, 0));
        assertSame(nameless, session.member(byName, 2));
        assertNull(session.member(byName, 1));
    }
}
