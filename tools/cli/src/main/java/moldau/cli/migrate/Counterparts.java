package moldau.cli.migrate;

import java.util.Set;

/// Which of our classes stands for which of Apache Kafka's.
final class Counterparts {
    static final String APACHES = "org.apache.kafka.";

    /// Of the artifact for tests, which this program does without.
    private static final Set<String> FOR_TESTS = Set.of(
            "TopologyTestDriver", "TestInputTopic", "TestOutputTopic", "test.TestRecord");
    /// Those of ours that have all or most of what their counterparts have.
    static final Set<String> PACKAGES = Set.of(
            "moldau.client.admin", "moldau.client.consumer", "moldau.client.producer", "moldau.client.common",
            "moldau.client.common.config", "moldau.client.common.errors", "moldau.client.common.header",
            "moldau.client.common.header.internals", "moldau.client.common.record",
            "moldau.client.common.serialization", "moldau.client.common.utils", "moldau.client.common.acl",
            "moldau.client.common.resource", "moldau.client.common.quota", "moldau.client.common.metrics",
            "moldau.client.common.metrics.stats", "moldau.client.common.config.types",
            "moldau.client.common.config.provider", "moldau.client.common.security.auth",
            "moldau.streams", "moldau.streams.errors", "moldau.streams.kstream", "moldau.streams.processor",
            "moldau.streams.processor.api", "moldau.streams.query", "moldau.streams.state", "moldau.streams.test");
    private static final String PARTITION = "org.apache.kafka.common.TopicPartition";

    private Counterparts() {}

    /// @return our package; null if there is none
    static String ofPackage(String name) {
        String ours = of(name);
        return ours != null && PACKAGES.contains(ours) ? ours : null;
    }

    private static String of(String prefix) {
        String dotted = prefix + ".";
        if (dotted.startsWith("org.apache.kafka.streams.")) {
            return prefix.replace("org.apache.kafka.streams", "moldau.streams");
        }
        if (dotted.startsWith("org.apache.kafka.clients.")) {
            return prefix.replace("org.apache.kafka.clients", "moldau.client");
        }
        if (dotted.startsWith("org.apache.kafka.common.")) {
            return prefix.replace("org.apache.kafka.common", "moldau.client.common");
        }
        return null;
    }

    /// @param name of a class of Apache Kafka, without what is nested in it
    /// @return our class; null if there is none
    static String ofClass(String name) {
        if (name.equals(PARTITION)) return "moldau.client.TopicPartition";
        String ours = of(name);
        if (ours == null) return null;
        boolean isForTests = name.startsWith("org.apache.kafka.streams.")
                && FOR_TESTS.contains(name.substring("org.apache.kafka.streams.".length()));
        return isForTests || exists(ours) ? ours : null;
    }

    private static boolean exists(String ours) {
        return Counterparts.class.getClassLoader().getResource(ours.replace('.', '/') + ".class") != null;
    }
}
