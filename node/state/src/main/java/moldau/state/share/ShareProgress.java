package moldau.state.share;

import java.util.ArrayList;
import java.util.List;

/// How far a group is with a partition; in a write, what has changed about that.
///
/// @param start all records before it are finished; [#UNKNOWN] until the group has begun, and in a write that
///     leaves it alone
/// @param finished how many records from `start` on are finished too; [#UNKNOWN] if the writer did not say
/// @param batches records from `start` on; of those not named nothing is known, so they are available
public record ShareProgress(long start, int finished, List<StateBatch> batches) {
    public static final int UNKNOWN = -1;
    public static final ShareProgress NONE = startingAt(UNKNOWN);

    /// With more batches it is forgotten how, and after how many deliveries, records were finished.
    static final int BATCHES_APART_MAX = 100;

    public static ShareProgress startingAt(long start) {
        return new ShareProgress(start, start == UNKNOWN ? UNKNOWN : 0, List.of());
    }

    /// This with a change. Changes may come twice and late, so what is finished is counted and not believed.
    ShareProgress with(ShareProgress change) {
        long from = Math.max(start, change.start);
        var claims = new ArrayList<>(batches);
        claims.addAll(change.batches);
        List<StateBatch> merged = StateBatch.merged(claims, from);
        // Apache's leaders tell a start that lags behind what they have finished.
        while (!merged.isEmpty() && merged.getFirst().first() == from && merged.getFirst().state().isFinished()) {
            from = merged.removeFirst().last() + 1;
        }
        if (merged.size() > BATCHES_APART_MAX) merged = withFinishedJoined(merged);
        long count = 0;
        for (StateBatch each : merged) if (each.state().isFinished()) count += each.size();
        return new ShareProgress(from, from == UNKNOWN ? UNKNOWN : Math.clamp(count, 0, Integer.MAX_VALUE), merged);
    }

    /// Behind a record that waits for its time any number are finished, each in its own way. Told apart, they would
    /// outgrow the record that a snapshot has to fit into.
    private static List<StateBatch> withFinishedJoined(List<StateBatch> batches) {
        var joined = new ArrayList<StateBatch>();
        for (StateBatch each : batches) {
            StateBatch before = joined.isEmpty() ? each : joined.getLast();
            boolean joins = before.state().isFinished() && each.state().isFinished();
            StateBatch.append(joined,
                    joins ? new StateBatch(each.first(), each.last(), before.state(), before.deliveries()) : each);
        }
        return joined;
    }

    /// How many records before `endOffset` are not finished; [#UNKNOWN] if that cannot be said.
    public long lag(long endOffset) {
        return start < 0 || finished < 0 || endOffset < 0 ? UNKNOWN : Math.max(0, endOffset - start - finished);
    }
}
