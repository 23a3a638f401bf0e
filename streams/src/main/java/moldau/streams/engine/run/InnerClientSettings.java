package moldau.streams.engine.run;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import moldau.base.settings.SettingTable;
import moldau.client.config.AdminSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.ProducerSettings;
import moldau.streams.StreamsConfig;

/// The settings of the clients that an application opens: its own where clients know them, and those
/// with the prefix of a client before them.
final class InnerClientSettings {
    /// A task writes much and waits for nothing: fewer and larger requests cost both sides less.
    private static final Map<String, String> PRODUCER = Map.of("linger.ms", "100", "batch.size", "131072");
    private static final Map<String, String> EXACTLY_ONCE_PRODUCER = Map.of(
            "linger.ms", "100", "batch.size", "131072", "transaction.timeout.ms", "10000");

    private final StreamsConfig config;
    private final String clientId;

    /// @param clientId the beginning of all clients' names
    InnerClientSettings(StreamsConfig config, String clientId) {
        this.config = config;
        this.clientId = clientId;
    }

    /// Of a thread's consumer in the group.
    ///
    /// @param thread its number, from 1
    Map<String, String> consumer(int thread) {
        Map<String, String> settings = of(ConsumerSettings.TABLE, clientId + "-consumer-" + thread,
                Map.of("max.poll.records", "1000", "auto.offset.reset", "earliest"),
                List.of("consumer.", "main.consumer."));
        settings.put("group.id", config.getString(StreamsConfig.APPLICATION_ID_CONFIG));
        settings.put("enable.auto.commit", "false");
        settings.put("allow.auto.create.topics", "false");
        if (config.exactlyOnce()) settings.put("isolation.level", "read_committed");
        settings.computeIfPresent("group.instance.id", (_, id) -> id + "-" + thread);
        return settings;
    }

    /// Of a thread's consumer that reads changelogs.
    Map<String, String> restoreConsumer(int thread) {
        return wholeTopics("restore-consumer-" + thread, "restore.consumer.");
    }

    /// Of the consumer that fills global stores.
    Map<String, String> globalConsumer() {
        return wholeTopics("global-consumer", "global.consumer.");
    }

    /// Of a consumer that follows the changes of a store for one who asked.
    Map<String, String> queryConsumer() {
        return wholeTopics("query-consumer", "restore.consumer.");
    }

    private Map<String, String> wholeTopics(String name, String prefix) {
        Map<String, String> settings = of(ConsumerSettings.TABLE, clientId + "-" + name,
                Map.of("max.poll.records", "10000"), List.of("consumer.", prefix));
        settings.keySet().removeAll(List.of("group.id", "group.instance.id"));
        settings.put("enable.auto.commit", "false");
        settings.put("allow.auto.create.topics", "false");
        settings.put("auto.offset.reset", "earliest");
        if (config.exactlyOnce()) settings.put("isolation.level", "read_committed");
        return settings;
    }

    /// @param processId of the instance: under exactly-once, it takes its own transactions over
    Map<String, String> producer(int thread, UUID processId) {
        Map<String, String> settings = of(ProducerSettings.TABLE, clientId + "-producer-" + thread,
                config.exactlyOnce() ? EXACTLY_ONCE_PRODUCER : PRODUCER, List.of("producer."));
        if (config.exactlyOnce()) {
            settings.put("transactional.id", config.getString(StreamsConfig.APPLICATION_ID_CONFIG)
                    + "-" + processId + "-" + thread);
        }
        return settings;
    }

    /// Whether results go as soon as there is nothing else to do. Not if the program says how long they are to
    /// wait, and not if nobody may read them before they are committed.
    boolean sendsWhenIdle() {
        boolean isSet = config.originals().containsKey("linger.ms")
                || config.originalsWithPrefix("producer.").containsKey("linger.ms");
        return !isSet && !config.exactlyOnce();
    }

    Map<String, String> admin() {
        return of(AdminSettings.TABLE, clientId + "-admin", Map.of(), List.of("admin."));
    }

    private Map<String, String> of(SettingTable table, String name, Map<String, String> presets,
            List<String> prefixes) {
        Map<String, String> settings = new HashMap<>(presets);
        config.originals().forEach((key, value) -> {
            if (table.has(key) && value != null) settings.put(key, text(value));
        });
        for (String prefix : prefixes) {
            config.originalsWithPrefix(prefix).forEach((key, value) -> {
                if (value != null) settings.put(key, text(value));
            });
        }
        settings.put("client.id", name);
        return settings;
    }

    private static String text(Object value) {
        return switch (value) {
            case Class<?> type -> type.getName();
            case Collection<?> items ->
                    items.stream().map(InnerClientSettings::text).collect(Collectors.joining(","));
            default -> value.toString();
        };
    }
}
