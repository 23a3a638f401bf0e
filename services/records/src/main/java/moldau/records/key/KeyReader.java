package moldau.records.key;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.FirstFetches;
import moldau.records.key.TopicLogs.Keyed;
import moldau.records.key.TopicLogs.Log;
import moldau.records.key.TopicLogs.Progress;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Reads the keys of several logs, each of them once. Their first fetches are shared, so that round trips do not grow
/// with the number of partitions. It blocks.
final class KeyReader {
    /// A node reads keys for many callers at once.
    private static final int KEPT_BYTES = 2 << 20;

    private final Map<Log, Long> starts;
    private final FirstFetches fetches;

    /// @param starts the offset from which each log will be read
    KeyReader(ClusterAdmin admin, Map<Log, Long> starts) {
        this.starts = starts;
        this.fetches = new FirstFetches(admin, starts.keySet().stream().filter(each -> starts.get(each) < each.end())
                .collect(Collectors.toMap(Log::partition, starts::get)), KEPT_BYTES);
    }

    /// Hands over the records that have a key, from the log's chosen offset to its end. It stops early after the
    /// batch that reaches `bytesMax`.
    Progress read(Log log, long bytesMax, Consumer<Keyed> taker) {
        long from = starts.get(log);
        Supplier<Batch> batches = fetches.between(log.partition(), from, log.end());
        long next = from;
        long bytes = 0;
        try (var records = new Records()) {
            while (bytes < bytesMax) {
                Batch batch = batches.get();
                if (batch == null) return new Progress(Math.max(next, log.end()), bytes);
                next = batch.nextOffset();
                bytes += batch.size();
                if (batch.isControl()) continue;
                for (records.over(batch); records.next();) {
                    if (records.offset() < from || records.key() == null) continue;
                    taker.accept(new Keyed(
                            records.key(), records.timestamp(), !records.hasValue(), batch.isTransactional()));
                }
            }
        } catch (Refused refused) {
            // Retention has overtaken the read. The log's next reader begins at its new start.
            if (refused.code() != Errors.OFFSET_OUT_OF_RANGE) throw refused;
        }
        return new Progress(next, bytes);
    }
}
