package moldau.cli.sql;

import moldau.cli.options.Arguments;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;

/// How `--memory`, which is for the whole process, is divided. The launcher gives the heap a quarter. DuckDB gets what
/// the heap, the JVM itself and the threads leave.
///
/// @param databaseMb what DuckDB may hold before it spills to temporary files
/// @param threads of DuckDB, each of which has a consumer
record QueryMemory(int totalMb, int databaseMb, int threads) {
    static final String OPTION = "--memory";
    /// `bin/memory.sh` knows this number too.
    static final int DEFAULT_MB = 1024;
    static final int LEAST_MB = 384;

    /// The code and the classes of the JVM and of DuckDB, and the JVM's compilers.
    private static final int FIXED_MB = 150;
    /// What a thread holds outside the heap and DuckDB's limit: its consumer's buffers, and the rows on their way.
    private static final int THREAD_MB = 16;
    /// DuckDB does not count all that it allocates, and its allocator keeps some of what is freed.
    private static final int COUNTED_PERCENT = 90;
    private static final int DATABASE_MB_MIN = 64;
    /// A thread needs this much of the heap, and twice as much of the rest.
    private static final int THREAD_HEAP_MB = 32;
    private static final int THREADS_MAX = 8;

    /// @throws Failure if the option leaves too little
    static QueryMemory of(Arguments given) {
        // The JVM leaves one of the collector's two survivor spaces out of this figure.
        long heapMb = Runtime.getRuntime().maxMemory() / 29 * 30 >> 20;
        int cores = Runtime.getRuntime().availableProcessors();
        // A large heap is often set for all of Kafka's tools at once, and is no reason to refuse a query.
        if (!given.has(OPTION)) return divide(DEFAULT_MB, Math.min(heapMb, DEFAULT_MB / 4), cores);
        int totalMb = given.integer(OPTION, DEFAULT_MB);
        if (totalMb < LEAST_MB) {
            throw given.grammar().misused(OPTION + " must be at least " + LEAST_MB + ", not " + totalMb
                    + ": it is for the whole process, with Java and DuckDB");
        }
        QueryMemory memory = divide(totalMb, heapMb, cores);
        if (memory.databaseMb >= DATABASE_MB_MIN) return memory;
        throw given.grammar().misused(OPTION + " " + totalMb + " is for the whole process, and leaves DuckDB too little"
                        + " beside a Java heap of " + heapMb + " MB")
                .hint("either give", OPTION + " " + (heapMb + FIXED_MB + THREAD_MB + 2 * DATABASE_MB_MIN))
                .hint("or remove", "the heap's size from KAFKA_HEAP_OPTS or the other variables with JVM options");
    }

    private static QueryMemory divide(int totalMb, long heapMb, int cores) {
        long restMb = totalMb - heapMb - FIXED_MB;
        long affordable = Math.min(heapMb, restMb / 2) / THREAD_HEAP_MB;
        int threads = Math.clamp(affordable, 1, Math.min(cores, THREADS_MAX));
        return new QueryMemory(totalMb, (int) ((restMb - threads * THREAD_MB) * COUNTED_PERCENT / 100), threads);
    }

    Failure exhausted() {
        return Failure.of(Exit.FAILED, "M-2081 QUERY_FAILED", "the query needs more than its " + totalMb
                + " MB of memory").hint("to give it more", OPTION + " " + 2L * totalMb);
    }
}
