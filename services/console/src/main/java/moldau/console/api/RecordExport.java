package moldau.console.api;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Failure;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.http.Call;
import moldau.http.RecordReader;
import moldau.http.RecordReader.Read;
import moldau.http.Refusal;
import moldau.records.csv.CsvCells;
import moldau.records.csv.CsvColumns;
import moldau.records.range.TransactionWait;
import moldau.records.value.RecordFields;

/// The committed records that a search has found, whole, as a CSV file. They are read twice and never kept: first to
/// learn the columns, then to send them. An export that would lack records is refused in the first pass. The header
/// `Moldau-Notice` counts the cells that were changed.
final class RecordExport {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final Duration TRANSACTION_WAIT = Duration.ofSeconds(5);
    /// The time limit of the first pass, which finds the columns. The browser gets no response until it ends.
    private static final Duration FIRST_READ_MAX = Duration.ofSeconds(60);
    /// Without it, Excel reads UTF-8 in the encoding of its language.
    private static final char BYTE_ORDER_MARK = '\ufeff';
    /// The memory charged per character of a column name, which is both stored and copied into the CSV header.
    private static final int NAME_CHAR_BYTES = 6;

    @FunctionalInterface
    private interface Reader {
        void read(RecordFields record) throws IOException;
    }

    private final RecordReader source;
    private final RecordSearch search;
    private final Map<TopicPartition, Long> from;
    private final Map<TopicPartition, Long> to;
    private final TransactionWait transactions;

    /// @param source a reader with `isolation.level=read_committed`
    /// @param to the exclusive end offsets
    RecordExport(RecordReader source, ClusterAdmin admin, RecordSearch search, Map<TopicPartition, Long> from,
            Map<TopicPartition, Long> to) {
        this.source = source;
        this.search = search;
        this.from = from;
        this.to = new HashMap<>(to);
        this.to.replaceAll(search.bounds()::end);
        transactions = new TransactionWait(source.consumer(), admin, TRANSACTION_WAIT.toMillis(), _ -> { });
        transactions.beginIn(to.keySet());
        source.consumer().failAtLostPositions();
    }

    /// Reads the records once, to say which cells the file would change.
    List<String> notices(Call call) {
        return survey(call, new CsvColumns(isPlain(call))).notices("Plain CSV");
    }

    private static boolean isPlain(Call call) {
        return call.query("plain", "").equals("true");
    }

    /// The first pass, which finds the columns. The notices are sent before the file, so it counts the cells too.
    private CsvCells survey(Call call, CsvColumns columns) {
        var cells = new CsvCells(isPlain(call));
        try {
            read(record -> {
                long before = columns.nameChars();
                columns.widen(record);
                call.charge().add((columns.nameChars() - before) * NAME_CHAR_BYTES);
                columns.row(record, cells);
            }, FIRST_READ_MAX);
        } catch (Failure incomplete) {
            throw new Refusal(409, incomplete.getMessage());
        }
        if (search.isMistaken()) throw new Refusal(422, "in the condition, " + search.remarks());
        long corrupt = search.unread().corruptCount();
        if (corrupt == 0) return cells;
        throw new Refusal(422, "the export may lack records, because the condition cannot read the fields of " + corrupt
                + " of them; export without it, or use moldau consume -o csv --skip-undecodable");
    }

    /// A record that is too large for this node is only found while reading, and refuses the whole export.
    void send(Call call, String topic) throws IOException {
        var columns = new CsvColumns(isPlain(call));
        CsvCells cells = survey(call, columns);
        List<String> notices = cells.notices("plain=true");
        if (!notices.isEmpty()) call.notice(String.join(". ", notices));
        call.download("text/csv; charset=utf-8", topic + ".csv", out -> {
            Writer text = new OutputStreamWriter(out, StandardCharsets.UTF_8);
            text.append(BYTE_ORDER_MARK).append(cells.header(columns.names())).append("\r\n");
            read(record -> text.append(columns.row(record, cells)).append("\r\n"), Duration.ofHours(1));
            text.flush();
        });
    }

    private void take(Read read, Reader reader) {
        RecordFields found = search.found(read.whole());
        try {
            if (found != null) reader.read(found);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(Reader reader, Duration limit) {
        Consumer consumer = source.consumer();
        long limitNanos = System.nanoTime() + limit.toNanos();
        for (TopicPartition partition : from.keySet()) {
            to.putIfAbsent(partition, 0L);
            consumer.assign(List.of(partition));
            consumer.seek(partition, from.get(partition));
            long movedNanos = System.nanoTime();
            for (long position; (position = consumer.position(partition)) < to.get(partition); ) {
                long end = to.get(partition);
                int count = source.poll(POLL, each -> {
                    if (each.record().offset() < end) take(each, reader);
                });
                if (count == 0) transactions.check(to);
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
