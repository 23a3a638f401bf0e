package moldau.trials.soak;

import java.time.Duration;
import java.util.List;
import moldau.trials.torture.History;
import moldau.trials.torture.Writer;

/// An idempotent producer for each partition of a topic, and the history of their records.
final class TopicWriters {
    final History history = new History();
    private final List<Writer> writers;
    private List<Thread> closing;

    /// @param pause between two records of one partition
    TopicWriters(SoakTopic topic, Duration pause) {
        writers = topic.partitions().stream()
                .map(each -> new Writer(topic.bootstrap(), each, history, pause.toMillis())).toList();
    }

    long acknowledged() {
        return history.acknowledgedCount();
    }

    void stop() {
        if (closing == null) closing = writers.stream().map(each -> Thread.ofVirtual().start(each::close)).toList();
    }

    /// Stops the producers, and waits for the result of every record.
    void finish() throws InterruptedException {
        stop();
        for (Thread each : closing) each.join();
    }

    String figures() {
        return "%d records acknowledged, %d failed".formatted(acknowledged(),
                writers.stream().mapToInt(Writer::refused).sum());
    }
}
