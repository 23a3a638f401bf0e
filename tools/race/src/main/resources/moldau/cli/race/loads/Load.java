/// A workload in a long-lived, warm JVM. It either runs in measured rounds, or runs continuously and answers queries.
interface Load {
    /// Marks the start and end of a round's measured part. Both calls block until the benchmark has read the CPU times.
    interface Marks {
        void from();

        /// @param figure what the load has measured itself, in milliseconds; NaN for nothing
        void to(double figure);
    }

    default void round(int count, Marks marks) throws Exception {
        throw new UnsupportedOperationException("This load has no rounds");
    }

    default String answer(String question) throws Exception {
        throw new UnsupportedOperationException("This load takes no questions");
    }

    /// Stops the workload and deletes the topics that it has created, which keeps disk usage low.
    void close() throws Exception;
}
