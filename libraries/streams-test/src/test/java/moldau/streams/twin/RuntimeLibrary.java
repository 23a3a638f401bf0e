package moldau.streams.twin;

import java.util.Map;
import java.util.Properties;

/// Apache Kafka Streams or Moldau Streams, as a [RuntimeRun] sees them.
public interface RuntimeLibrary {
    /// Starts an instance of the plan's program, whose topics begin with its `application.id` and a dot.
    Instance start(RuntimePlan plan, Properties settings, RuntimeWitness witness);

    interface Instance {
        /// Null if the global table has no such key, or cannot be read yet.
        String global(String key);

        /// The metrics of `stream-memory-metrics`, which only Moldau has.
        Map<String, Long> memory();

        /// Leaves the group, and waits for the end of all threads.
        void close(boolean losesState);
    }
}
