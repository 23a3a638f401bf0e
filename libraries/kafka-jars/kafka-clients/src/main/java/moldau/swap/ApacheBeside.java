package moldau.swap;

import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/// Warns if Apache's jars are on the class path too. Their classes have the same names as ours, and a mix fails late,
/// with obscure errors.
public final class ApacheBeside {
    private static final AtomicBoolean HAS_LOOKED = new AtomicBoolean();

    private ApacheBeside() {}

    /// The build inserts a call of this method into the entry-point classes, such as `KafkaProducer`.
    public static void warnOnce() {
        if (HAS_LOOKED.getAndSet(true)) return;
        List<String> jars = Stream.of("kafka/kafka-version.properties", "kafka/kafka-streams-version.properties")
                .map(ApacheBeside.class.getClassLoader()::getResource).filter(Objects::nonNull)
                .map(ApacheBeside::jarOf).distinct().toList();
        if (jars.isEmpty()) return;
        String line = "Apache Kafka's classes are on the class path beside Moldau's of the same names, and the two do"
                + " not mix: exclude them (" + String.join(", ", jars) + ").";
        Logger log = ApacheLoggers.getLogger(ApacheBeside.class);
        if (log instanceof NOPLogger) System.err.println(line);
        else log.warn(line);
    }

    private static String jarOf(URL resource) {
        return resource.getPath().replaceFirst("!?/kafka/[^/]+$", "").replaceFirst("^file:", "");
    }
}
