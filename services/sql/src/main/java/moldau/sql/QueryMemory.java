package moldau.sql;

import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// How `--memory`, which is for the whole process, is divided. The launcher gives the heap a quarter. DuckDB gets what
/// the heap, the JVM itself and the threads leave.
///
/// @param databaseMb what DuckDB may hold before it spills to temporary files
/// @param threads of DuckDB, each of which has a consumer
public record QueryMemory(int totalMb, int databaseMb, int threads) {
    public static final String OPTION = "--memory";
    /// The default of `--memory`. Keep this and [#PROCESS_MB_MIN] in sync with `bin/memory.sh`.
    public static final int DEFAULT_MB = 1024;
    /// The minimum memory that the whole process needs.
    public static final int PROCESS_MB_MIN = 384;

    /// The fixed memory overhead: the code and classes of the JVM and DuckDB, and the JIT compilers.
    private static final int FIXED_MB = 150;
    /// What a thread holds outside the heap and DuckDB's limit: its consumer's buffers, and the rows on their way.
    private static final int THREAD_MB = 16;
    /// DuckDB does not count all that it allocates, and its allocator keeps some of what is freed.
    private static final int COUNTED_PERCENT = 90;
    /// The heap that each query thread needs. It needs twice as much memory outside the heap.
    private static final int THREAD_HEAP_MB = 32;
    private static final int THREADS_MAX = 8;

    /// A large heap is often set for all of Kafka's tools at once, and is no reason to refuse a query.
    public static QueryMemory byDefault() {
        return divide(DEFAULT_MB, Math.min(heapMb(), DEFAULT_MB / 4));
    }

    /// @throws Failure if the heap leaves DuckDB too little
    public static QueryMemory of(int totalMb) {
        QueryMemory memory = divide(totalMb, heapMb());
        if (memory.databaseMb >= totalMb / 5) return memory;
        throw Failure.usage(OPTION + " " + totalMb + " is too little beside a Java heap of " + heapMb() + " MB")
                .hint("either", "raise " + OPTION).hint("or", "unset KAFKA_HEAP_OPTS");
    }

    /// The JVM leaves one of the collector's two survivor spaces out of its figure.
    private static long heapMb() {
        return Runtime.getRuntime().maxMemory() / 29 * 30 >> 20;
    }

    private static QueryMemory divide(int totalMb, long heapMb) {
        long restMb = totalMb - heapMb - FIXED_MB;
        int threads = Math.clamp(Math.min(heapMb, restMb / 2) / THREAD_HEAP_MB, 1,
                Math.min(Runtime.getRuntime().availableProcessors(), THREADS_MAX));
        return new QueryMemory(totalMb, (int) ((restMb - threads * THREAD_MB) * COUNTED_PERCENT / 100), threads);
    }

    public Failure exhausted() {
        return Failure.of(Exit.FAILED, "M-2081 QUERY_FAILED", "the query needs more than its " + totalMb
                + " MB of memory").hint("to give it more", OPTION + " " + 2L * totalMb);
    }
}
