package moldau.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import moldau.sql.TopicSource.Slice;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBTableFunction;
import org.duckdb.DuckDBTableFunctionBindInfo;
import org.duckdb.DuckDBTableFunctionCallInfo;
import org.duckdb.DuckDBTableFunctionInitInfo;

/// The table function through which DuckDB's threads read a topic in one run of a query. Its columns are called `c0`,
/// `c1` and so on.
final class TopicScan implements DuckDBTableFunction<String, Queue<Slice>, TopicScan.Worker>, AutoCloseable {
    private final TopicSource source;
    private final List<Column> columns;
    private final List<Slice> pieces;
    private final Function<List<Column>, RowMaker> makers;
    /// Those that have begun to read.
    private final Queue<Worker> workers = new ConcurrentLinkedQueue<>();
    /// The first exception of a reader. It is saved here, because DuckDB passes on only an exception's message.
    private volatile RuntimeException failure;

    /// One of DuckDB's threads in one scan.
    static final class Worker {
        private final List<Column> wanted = new ArrayList<>();
        private RowMaker maker;
        private SliceReader reader;
    }

    /// @param makers creates each thread's [RowMaker] for the requested columns
    TopicScan(TopicSource source, List<Column> columns, List<Slice> pieces, Function<List<Column>, RowMaker> makers) {
        this.source = source;
        this.columns = columns;
        this.pieces = pieces;
        this.makers = makers;
    }

    @Override
    public String bind(DuckDBTableFunctionBindInfo info) {
        for (int i = 0; i < columns.size(); i++) info.addResultColumn("c" + i, columns.get(i).type().carrier());
        info.setCardinality(pieces.stream().mapToLong(Slice::size).sum(), false);
        return "";
    }

    @Override
    public Queue<Slice> init(DuckDBTableFunctionInitInfo info) {
        info.setMaxThreads(Math.max(1, pieces.size()));
        return new ConcurrentLinkedQueue<>(pieces);
    }

    @Override
    public Worker localInit(DuckDBTableFunctionInitInfo info) {
        var worker = new Worker();
        for (int i = 0; i < info.getColumnCount(); i++) worker.wanted.add(columns.get((int) info.getColumnIndex(i)));
        return worker;
    }

    @Override
    public long apply(DuckDBTableFunctionCallInfo info, DuckDBDataChunkWriter out) {
        Worker worker = info.getLocalInitData();
        Queue<Slice> left = info.getInitData();
        try {
            if (worker.reader == null) {
                if (left.isEmpty()) return 0;
                worker.maker = makers.apply(worker.wanted);
                worker.reader = new SliceReader(source, worker.maker, left);
                workers.add(worker);
            }
            worker.reader.readOn();
            return worker.maker.chunk.moveTo(out);
        } catch (RuntimeException e) {
            if (failure == null) failure = e;
            throw e;
        }
    }

    /// @throws RuntimeException what a reader has thrown, if one has, and it was not for a record's types
    void checkReaders() {
        if (failure != null && !hasMisfit()) throw failure;
    }

    /// Whether the scan was given up, because a record needs other columns.
    boolean hasMisfit() {
        return failure instanceof RowMaker.Misfit;
    }

    /// What the threads know about the types of the records that they have read.
    List<TypeSurvey> surveys() {
        return workers.stream().map(each -> each.maker.survey).toList();
    }

    /// The end of a piece that no thread has read. It may be empty.
    Slice unread(Slice piece) {
        long reached = workers.stream().mapToLong(each -> each.reader.reached(piece)).max().orElse(piece.from());
        return new Slice(piece.partition(), Math.min(reached, piece.to()), piece.to());
    }

    long records() {
        return workers.stream().mapToLong(each -> each.reader.records()).sum();
    }

    long skipped() {
        return workers.stream().mapToLong(each -> each.maker.skipped()).sum();
    }

    /// The average size of the texts of a row.
    long rowBytes() {
        return workers.stream().mapToLong(each -> each.maker.chunk.textBytes()).sum() / Math.max(1, records());
    }

    @Override
    public void close() {
        workers.forEach(each -> each.reader.close());
    }
}
