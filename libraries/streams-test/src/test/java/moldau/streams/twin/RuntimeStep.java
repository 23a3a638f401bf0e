package moldau.streams.twin;

import java.util.List;

/// What happens next to an application in a [RuntimePlan].
sealed interface RuntimeStep {
    /// @param topic without the prefix of the run
    record Row(String topic, String key, String value, long timestampMs) {}

    record Write(List<Row> rows) implements RuntimeStep {
        @Override
        public String toString() {
            return "Write[" + rows.size() + " to " + rows.getFirst().topic() + "]";
        }
    }

    /// Writes records in a transaction, and aborts it.
    record Abort(List<Row> rows) implements RuntimeStep {
        @Override
        public String toString() {
            return "Abort[" + rows.size() + "]";
        }
    }

    /// Waits until every record of the inputs and of the repartition topics is committed.
    record AwaitCommits() implements RuntimeStep {}

    /// Writes this value to each partition of the global table, and waits until the running instances have it.
    record AwaitGlobalTable(String version) implements RuntimeStep {}

    /// Writes records, and deletes the first of them before the application can read them.
    record Overtake() implements RuntimeStep {}

    record Start(int instance) implements RuntimeStep {}

    record Stop(int instance, boolean losesState) implements RuntimeStep {}
}
