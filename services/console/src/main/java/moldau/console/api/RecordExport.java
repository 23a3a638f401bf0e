package moldau.console.api;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Refusal;
import moldau.registry.record.CsvColumns;
import moldau.registry.record.RecordFields;

/// The committed records that a search has found, whole, as a CSV file. They are read twice and never kept: first to
/// learn the columns, then to send them.
final class RecordExport {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    /// The browser hears nothing until the columns are known.
    private static final Duration FIRST_READ_MAX = Duration.ofSeconds(60);
    /// Without it, Excel reads UTF-8 in the encoding of its language.
    private static final char BYTE_ORDER_MARK = '\ufeff';

    @FunctionalInterface
    private interface Reader {
        void read(RecordFields record) throws IOException;
    }

    private final CallerClients cluster;
    private final RecordSearch search;
    private final Map<TopicPartition, Long> from;
    private final Map<TopicPartition, Long> to;

    /// @param to the offsets behind the last records
    RecordExport(
            CallerClients cluster, RecordSearch search, Map<TopicPartition, Long> from, Map<TopicPartition, Long> to) {
        this.cluster = cluster;
        this.search = search;
        this.from = from;
        this.to = new HashMap<>(to);
    }

    void send(Call call, String topic) throws IOException {
        try (Consumer consumer = cluster.consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.endOffsets(to.keySet()).forEach((each, stable) -> to.merge(each, stable, Math::min));
            var columns = new CsvColumns();
            read(consumer, columns::widen, FIRST_READ_MAX);
            call.download("text/csv; charset=utf-8", topic + ".csv", out -> {
                Writer text = new OutputStreamWriter(out, StandardCharsets.UTF_8);
                text.append(BYTE_ORDER_MARK).append(columns.header()).append("\r\n");
                read(consumer, record -> text.append(columns.row(record)).append("\r\n"), Duration.ofHours(1));
                text.flush();
            });
        }
    }

    private void read(Consumer consumer, Reader reader, Duration limit) throws IOException {
        long limitNanos = System.nanoTime() + limit.toNanos();
        for (TopicPartition partition : from.keySet()) {
            long end = to.getOrDefault(partition, 0L);
            consumer.assign(List.of(partition));
            consumer.seek(partition, from.get(partition));
            long movedNanos = System.nanoTime();
            for (long position = from.get(partition); position < end; position = consumer.position(partition)) {
                for (Received each : consumer.poll(POLL)) {
                    RecordFields found = each.offset() < end ? search.found(each) : null;
                    if (found != null) reader.read(found);
                }
                if (consumer.position(partition) != position) movedNanos = System.nanoTime();
                if (System.nanoTime() - movedNanos > PATIENCE.toNanos()) {
                    throw new Refusal(503, partition + " returned no records within " + PATIENCE.toSeconds() + " s");
                }
                if (System.nanoTime() > limitNanos) {
                    throw new Refusal(413, "the export is too large for the console; use moldau consume -o csv");
                }
            }
        }
    }
}
