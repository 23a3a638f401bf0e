package moldau.state.share;

import java.util.ArrayList;
import java.util.List;

/// What a share group wants beyond Kafka's rules of when a record is delivered: its settings `moldau.share.*`.
///
/// @param backoffMs before a record that came back once is delivered again; it doubles with each delivery
/// @param notBeforeHeader whose value is the time before which a record is not delivered; empty for none
/// @param isOrderedByKey whether a record waits until those before it that have its key are finished
/// @param ttlMs the age from which a record is given up instead of delivered; below 0 for none
public record Scheduling(long backoffMs, long backoffMaxMs, String notBeforeHeader, boolean isOrderedByKey,
        long ttlMs) {
    public static final Scheduling NONE = new Scheduling(0, 0, "", false, -1);

    /// Whether the records of a batch have to be looked at one by one.
    public boolean readsRecords() {
        return isOrderedByKey || ttlMs >= 0 || !notBeforeHeader.isEmpty();
    }

    /// Whether records may wait while later ones are delivered.
    boolean holdsBack() {
        return isOrderedByKey || backoffMs > 0 || !notBeforeHeader.isEmpty();
    }

    /// Whether what was learned from records under these settings also holds under the `other` ones.
    boolean readsAlike(Scheduling other) {
        return readsRecords() == other.readsRecords() && isOrderedByKey == other.isOrderedByKey
                && notBeforeHeader.equals(other.notBeforeHeader);
    }

    /// What is left of the backoffs that an earlier leader began. A clock that is behind that leader's does not make
    /// them longer than a whole backoff.
    public List<SharePartition.Delay> backoffs(ShareProgress stored, long nowMs, long wallMs) {
        var delays = new ArrayList<SharePartition.Delay>();
        for (StateBatch each : stored.batches()) {
            if (!each.awaitsRedelivery() || each.releasedWallMs() <= StateBatch.NO_TIME) continue;
            long leftMs = delayMs(each.deliveries()) - Math.max(0, wallMs - each.releasedWallMs());
            if (leftMs > 0) delays.add(new SharePartition.Delay(each, nowMs + leftMs));
        }
        return delays;
    }

    /// How long a record waits that has come back after so many deliveries.
    long delayMs(int deliveries) {
        double doubled = Math.scalb((double) backoffMs, deliveries - 1);
        return (long) Math.min(doubled, Math.max(backoffMs, backoffMaxMs));
    }
}
