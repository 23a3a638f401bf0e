package moldau.cli.sql;

import java.io.PrintStream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;

/// How `--memory`, which is for the whole process, is divided. The launcher gives the heap a quarter. DuckDB gets what
/// the heap, the JVM itself and the threads leave.
///
/// @param databaseMb what DuckDB may hold before it spills to temporary files
/// @param threads of DuckDB, each of which has a consumer
record QueryMemory(int totalMb, int databaseMb, int threads) {
    static final String OPTION = "--memory";
    /// The default of `--memory`. Keep this and [#PROCESS_MB_MIN] in sync with `bin/memory.sh`.
    static final int DEFAULT_MB = 1024;
    /// The minimum memory that the whole process needs.
    static final int PROCESS_MB_MIN = 384;

    /// The fixed memory overhead: the code and classes of the JVM and DuckDB, and the JIT compilers.
    private static final int FIXED_MB = 150;
    /// What a thread holds outside the heap and DuckDB's limit: its consumer's buffers, and the rows on their way.
    private static final int THREAD_MB = 16;
    /// DuckDB does not count all that it allocates, and its allocator keeps some of what is freed.
    private static final int COUNTED_PERCENT = 90;
    private static final int DATABASE_MB_MIN = 32;
    /// The heap that each query thread needs. It needs twice as much memory outside the heap.
    private static final int THREAD_HEAP_MB = 32;
    private static final int THREADS_MAX = 8;

    /// Divides `--memory`. A value that is too small for the whole process limits only DuckDB, because scripts for
    /// earlier releases pass such values.
    ///
    /// @param err receives a warning in that case
    /// @throws Failure if the value is too little even for DuckDB
    static QueryMemory of(Arguments given, PrintStream err) {
        // The JVM leaves one of the collector's two survivor spaces out of this figure.
        long heapMb = Runtime.getRuntime().maxMemory() / 29 * 30 >> 20;
        int cores = Runtime.getRuntime().availableProcessors();
        // A large heap is often set for all of Kafka's tools at once, and is no reason to refuse a query.
        if (!given.has(OPTION)) return divide(DEFAULT_MB, Math.min(heapMb, DEFAULT_MB / 4), cores);
        int givenMb = given.integer(OPTION, DEFAULT_MB, DATABASE_MB_MIN);
        QueryMemory memory = divide(givenMb, heapMb, cores);
        if (givenMb >= PROCESS_MB_MIN && memory.databaseMb >= givenMb / 5) return memory;
        int threads = threads(heapMb, givenMb, cores);
        long totalMb = givenMb + heapMb + FIXED_MB + threads * THREAD_MB;
        err.println("% " + OPTION + " " + givenMb + " is too little for the whole process, so it limits only DuckDB;"
                + " with a Java heap of " + heapMb + " MB, the query may use about " + totalMb + " MB");
        return new QueryMemory((int) Math.min(totalMb, Integer.MAX_VALUE), givenMb, threads);
    }

    private static QueryMemory divide(int totalMb, long heapMb, int cores) {
        long restMb = totalMb - heapMb - FIXED_MB;
        int threads = threads(heapMb, restMb, cores);
        return new QueryMemory(totalMb, (int) ((restMb - threads * THREAD_MB) * COUNTED_PERCENT / 100), threads);
    }

    private static int threads(long heapMb, long restMb, int cores) {
        return Math.clamp(Math.min(heapMb, restMb / 2) / THREAD_HEAP_MB, 1, Math.min(cores, THREADS_MAX));
    }

    Failure exhausted() {
        return Failure.of(Exit.FAILED, "M-2081 QUERY_FAILED", "the query needs more than its " + totalMb
                + " MB of memory").hint("to give it more", OPTION + " " + 2L * totalMb);
    }
}
