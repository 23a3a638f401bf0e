/// One kind of work in a process that stays warm. It is done round after round, or runs by itself and is asked.
interface Load {
    /// The part of a round that counts. Both calls return when the race has read its meters.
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

    /// Also takes away what the load has made, so that a race needs little disk.
    void close() throws Exception;
}
