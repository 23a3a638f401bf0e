package moldau.streams;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import moldau.client.common.config.ConfigException;
import moldau.client.producer.ProducerConfig;

/// Checks that an application's settings are consistent with each other.
final class StreamsConfigChecks {
    private StreamsConfigChecks() {}

    static void check(StreamsConfig config) {
        StreamsConfig.verifyTopologyOptimizationConfigs(config.getString(StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG));
        checkTags(config.getClientTags(), config.getList(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG));
        if (config.originals().containsKey(StreamsConfig.CLIENT_TAG_PREFIX)) {
            throw new ConfigException(StreamsConfig.CLIENT_TAG_PREFIX + " needs the name of a tag after the dot.");
        }
        if (config.exactlyOnce()) checkTransactionsLastLongEnough(config);
    }

    private static void checkTags(Map<String, String> tags, List<String> used) {
        if (tags.size() > StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE) {
            throw new ConfigException("An instance has at most " + StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE
                    + " tags, not " + tags.size() + ": " + new TreeSet<>(tags.keySet()));
        }
        tags.forEach((name, value) -> {
            checkLength(name, value, "name", name, StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_KEY_LENGTH);
            checkLength(name, value, "value", value, StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_VALUE_LENGTH);
        });
        for (String name : used) {
            if (!tags.containsKey(name)) {
                throw new ConfigException(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG, used,
                        "this instance has no tag '" + name + "'; set " + StreamsConfig.clientTagPrefix(name));
            }
        }
    }

    private static void checkLength(String name, String value, String part, String text, int charactersMax) {
        if (text.isBlank() || text.length() > charactersMax) {
            throw new ConfigException(StreamsConfig.clientTagPrefix(name), value,
                    "the " + part + " of a tag has 1 to " + charactersMax + " characters");
        }
    }

    private static void checkTransactionsLastLongEnough(StreamsConfig config) {
        int timeoutMs = new StreamsClientConfigs(config).transactionTimeoutMs();
        if (timeoutMs < config.commitIntervalMs()) {
            throw new IllegalArgumentException("Transactions would time out after " + timeoutMs + " ms, before they"
                    + " are committed after " + config.commitIntervalMs() + " ms. Raise "
                    + StreamsConfig.producerPrefix(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG) + ", or lower "
                    + StreamsConfig.COMMIT_INTERVAL_MS_CONFIG + ".");
        }
    }
}
