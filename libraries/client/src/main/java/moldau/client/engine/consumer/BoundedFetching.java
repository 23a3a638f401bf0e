package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import moldau.base.Random;
import moldau.wire.batch.Records;
import moldau.wire.message.FetchRequest;

/// What a [RecordFetcher] does differently for a [BoundedShape]. One thread: the consumer's.
final class BoundedFetching {
    private static final int NO_SESSION = -1;

    private final BoundedShape<?> shape;
    private final Collection<ReadPosition> readings;
    private final Random random;
    /// The record iterator that all partitions share, or null while no batch is being decoded.
    private Records records;

    /// @param readings a live view of the assigned partitions' positions
    BoundedFetching(BoundedShape<?> shape, Collection<ReadPosition> readings, Random random) {
        this.shape = shape;
        this.readings = readings;
        this.random = random;
        shape.claims().discardRecordsBy(() -> {
            readings.forEach(ReadPosition::discard);
            drain();
        });
    }

    /// Returns the partition that is in the middle of a batch, or null. All partitions share one record iterator, so
    /// that batch must be finished before another is opened.
    ReadPosition inBatch() {
        for (ReadPosition each : readings) {
            if (each.paused || !each.isSubscribed) each.discard();
            else if (each.isInBatch()) return each;
        }
        return null;
    }

    Records records() {
        if (records == null) records = new Records(shape.pieceBytesMax());
        return records;
    }

    /// Whether all records have been handed out, so that more may be fetched. It gives their memory back.
    boolean drain() {
        for (ReadPosition each : readings) if (each.hasChunk()) return false;
        if (records != null) {
            records.close();
            records = null;
            shape.drained();
        }
        shape.claims().releaseOpened();
        return true;
    }

    /// Chooses the partitions of the next fetch. Their order is rotated, because without a fetch session a broker
    /// serves them in request order and the last ones could starve.
    List<WantedOffset> choose(List<WantedOffset> wanted) {
        var order = new ArrayList<>(wanted);
        Collections.rotate(order, random.below(order.size()));
        for (ReadPosition each : readings) {
            if (!each.isFetchedAlone) continue;
            for (WantedOffset one : order) if (one.of.equals(each.partition)) return List.of(one);
        }
        return order;
    }

    FetchRequest limited(FetchRequest request, List<WantedOffset> wanted) {
        boolean isAlone = readings.stream().anyMatch(each -> each.isFetchedAlone && isIn(wanted, each));
        return request.withSessionEpoch(NO_SESSION).withMaxBytes(shape.claims().fetchBytes(request.maxBytes()))
                .withMaxWaitMs(isAlone ? 0 : request.maxWaitMs());
    }

    FetchClaims.Claim claim() {
        return shape.claims().begin();
    }

    /// A response that is too large does not tell whose batch made it so, and the partitions are then fetched one by
    /// one to find out. That batch's offset is handed out as too large, and reading goes on at the next one.
    ///
    /// @param tooLargeBytes 0 if the response was not too large
    void ended(List<WantedOffset> wanted, int tooLargeBytes) {
        for (ReadPosition each : readings) {
            if (tooLargeBytes == 0 && !each.isFetchedAlone || !isIn(wanted, each)) continue;
            each.isFetchedAlone = tooLargeBytes > 0 && wanted.size() > 1;
            if (tooLargeBytes > 0 && wanted.size() == 1 && each.awaits(wanted.getFirst())) {
                each.standIn(shape.ofLargeBatch(each.partition, each.position(), tooLargeBytes));
            }
        }
    }

    private static boolean isIn(List<WantedOffset> wanted, ReadPosition reading) {
        return wanted.stream().anyMatch(each -> each.of.equals(reading.partition));
    }

    void close() {
        if (records != null) records.close();
        shape.claims().close();
    }
}
