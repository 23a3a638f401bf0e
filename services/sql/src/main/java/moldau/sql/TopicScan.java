package moldau.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import moldau.sql.TopicSource.Slice;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBTableFunction;
import org.duckdb.DuckDBTableFunctionBindInfo;
import org.duckdb.DuckDBTableFunctionCallInfo;
import org.duckdb.DuckDBTableFunctionInitInfo;
import org.duckdb.DuckDBWritableVector;

/// The table function through which DuckDB's threads read a topic. Its columns are called `c0`, `c1` and so on.
final class TopicScan implements DuckDBTableFunction<String, Queue<Slice>, TopicScan.Worker>, AutoCloseable {
    private final TopicSource source;
    private final List<Column> columns;
    private final List<Slice> pieces;
    private final ScanBounds.Range timesMs;
    private final Function<List<Column>, RowMaker> makers;
    private final Queue<SliceReader> readers = new ConcurrentLinkedQueue<>();
    /// The first exception of a reader. It is saved here, because DuckDB passes on only an exception's message.
    private volatile RuntimeException failure;

    /// One of DuckDB's threads in one scan.
    static final class Worker {
        private final List<Column> wanted = new ArrayList<>();
        private SliceReader reader;
    }

    /// @param makers creates each thread's [RowMaker] for the requested columns
    TopicScan(TopicSource source, List<Column> columns, List<Slice> pieces, ScanBounds.Range timesMs,
            Function<List<Column>, RowMaker> makers) {
        this.source = source;
        this.columns = columns;
        this.pieces = pieces;
        this.timesMs = timesMs;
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
                worker.reader = new SliceReader(source, makers.apply(worker.wanted), timesMs, left);
                readers.add(worker.reader);
            }
            List<Object[]> rows = worker.reader.next();
            assert rows.size() <= out.capacity() : rows.size();
            for (int i = 0; i < worker.wanted.size() && !rows.isEmpty(); i++) {
                write(rows, i, worker.wanted.get(i).type(), out.vector(i));
            }
            return rows.size();
        } catch (RuntimeException e) {
            if (failure == null) failure = e;
            throw e;
        }
    }

    private static void write(List<Object[]> rows, int column, SqlType type, DuckDBWritableVector vector) {
        if (type.carrier() == DuckDBColumnType.VARCHAR) {
            var texts = new byte[rows.size()][];
            for (int row = 0; row < texts.length; row++) texts[row] = (byte[]) rows.get(row)[column];
            vector.setStringUtf8Batch(0, texts);
            return;
        }
        for (int row = 0; row < rows.size(); row++) {
            switch (rows.get(row)[column]) {
                case null -> vector.setNull(row);
                case Long number -> vector.setLong(row, number);
                case Double number -> vector.setDouble(row, number);
                case Object flag -> vector.setBoolean(row, (Boolean) flag);
            }
        }
    }

    /// @throws RuntimeException what a reader has thrown, if one has
    void checkReaders() {
        if (failure != null) throw failure;
    }

    long records() {
        return readers.stream().mapToLong(SliceReader::records).sum();
    }

    long skipped() {
        return readers.stream().mapToLong(SliceReader::skipped).sum();
    }

    /// The average size of the texts of a row.
    long rowBytes() {
        return readers.stream().mapToLong(SliceReader::textBytes).sum() / Math.max(1, records());
    }

    @Override
    public void close() {
        readers.forEach(SliceReader::close);
    }
}
