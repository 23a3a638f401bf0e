package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.wire.Errors;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

/// Whose writes a share coordinator takes after a group was deleted and made again, with the same epochs as before.
final class ShareCoordinatorTest {
    private static final SharePartitionKey KEY = new SharePartitionKey("g", Uuid.ONE, 0);
    private static final int STATE_EPOCH = 2;

    private final ShareCoordinator coordinator =
            new ShareCoordinator(new ShareCoordinator.Pace(4, 1_000), _ -> 1, () -> 1 << 20);
    private long end;

    @Test
    void aLeaderHasToReadAnewBeforeItWrites() {
        makeAgainBehind(0);

        assertEquals(Errors.FENCED_STATE_EPOCH, write(0, 9));
        ShareStateResult summary = ask(new ShareStateRequest.Summarize(KEY));
        assertEquals(ShareProgress.UNKNOWN, summary.progress().start());
        assertEquals(0, summary.leaderEpoch());

        ask(new ShareStateRequest.Read(KEY, 0));
        assertEquals(Errors.NONE, write(0, 1));
    }

    @Test
    void theReadOfAnEarlierLeaderDoesNotCountForIt() {
        makeAgainBehind(6);

        ask(new ShareStateRequest.Read(KEY, 5));

        assertEquals(Errors.FENCED_STATE_EPOCH, write(6, 9));
    }

    private void makeAgainBehind(int leaderEpoch) {
        ask(new ShareStateRequest.Initialize(KEY, STATE_EPOCH, ShareProgress.UNKNOWN));
        ask(new ShareStateRequest.Read(KEY, leaderEpoch));
        assertEquals(Errors.NONE, write(leaderEpoch, 7));
        ask(new ShareStateRequest.Delete(KEY));
        ask(new ShareStateRequest.Initialize(KEY, STATE_EPOCH, ShareProgress.UNKNOWN));
    }

    private short write(int leaderEpoch, long start) {
        return ask(new ShareStateRequest.Write(KEY, STATE_EPOCH, leaderEpoch, ShareProgress.startingAt(start))).error();
    }

    private ShareStateResult ask(ShareStateRequest question) {
        var decision = coordinator.ask(question, 0);
        for (ShareStateRecord each : decision.records()) coordinator.apply(each, end++);
        return decision.answer();
    }
}
