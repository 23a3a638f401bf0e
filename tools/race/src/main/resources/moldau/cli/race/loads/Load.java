/// One kind of work, done round after round in a process that stays warm.
interface Load {
    /// The part of a round that counts. Both calls return when the race has read its meters.
    interface Marks {
        void from();

        /// @param figure what the load has measured itself, in milliseconds; NaN for nothing
        void to(double figure);
    }

    void round(int count, Marks marks) throws Exception;

    /// Also takes away what the load has made, so that a race needs little disk.
    void close() throws Exception;
}
