package moldau.cli.topic;

import java.util.function.BooleanSupplier;
import moldau.client.Received;
import moldau.records.condition.SearchBounds;

/// Takes the records that `moldau consume` reads.
@FunctionalInterface
interface RecordSink {
    /// Takes a record, or returns false if `--where` filters it out.
    boolean print(Received record);

    /// See [Decoding#bounds].
    default SearchBounds bounds() {
        return null;
    }

    /// Called after the records of one poll. A group commits them with the next poll, so none may be held back then.
    ///
    /// @param findsColumns reads the remaining records in advance, or returns false if they have no end
    default void flush(BooleanSupplier findsColumns) {}

    /// Called when no more records are coming for now.
    default void pause() {}

    /// Called when the reading fails. A group then commits the records that were taken, so they must be printed.
    default void abandon() {}
}
