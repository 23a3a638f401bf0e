package moldau.streams.engine.clients;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import moldau.base.settings.SettingTable;
import moldau.client.config.AdminSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.Given;
import moldau.client.config.ProducerSettings;
import moldau.streams.StreamsConfig;
import moldau.streams.StreamsSettings;

/// The settings of the clients that an application opens: its own where clients know them, and those
/// with the prefix of a client before them.
final class InnerClientSettings {
    /// A task writes much and waits for nothing: fewer and larger requests cost both sides less.
    private static final Map<String, String> PRODUCER = Map.of("linger.ms", "100", "batch.size", "131072");
    private static final Map<String, String> EXACTLY_ONCE_PRODUCER = Map.of(
            "linger.ms", "100", "batch.size", "131072", "transaction.timeout.ms", "10000");

    private static final List<String> PREFIXES = List.of(
            "admin.", "producer.", "consumer.", "main.consumer.", "restore.consumer.", "global.consumer.", "topic.");

    private final StreamsConfig config;

    /// @param own what the client is told
    /// @param foreign what neither it nor Streams knows: interceptors and the like may
    record OfClient(Map<String, Object> own, Map<String, Object> foreign) {
        Map<String, String> texts() {
            Map<String, String> texts = new HashMap<>();
            own.forEach((key, value) -> texts.put(key, text(value)));
            return Given.attach(texts, objects());
        }

        Map<String, Object> objects() {
            Map<String, Object> all = new HashMap<>(foreign);
            all.putAll(own);
            return all;
        }
    }

    InnerClientSettings(StreamsConfig config) {
        this.config = config;
    }

    /// Of a thread's consumer in the group.
    ///
    /// @param thread its number, from 1
    OfClient consumer(String clientId, int thread) {
        Map<String, Object> settings = of(ConsumerSettings.TABLE, clientId,
                Map.of("max.poll.records", "1000", "auto.offset.reset", "earliest"),
                List.of("consumer.", "main.consumer."));
        settings.put("group.id", config.getString(StreamsConfig.APPLICATION_ID_CONFIG));
        settings.computeIfPresent("group.instance.id", (_, id) -> id + "-" + thread);
        return forReading(settings);
    }

    /// Of a consumer outside of the group, which reads whole topics.
    OfClient reader(String clientId, String prefix) {
        Map<String, Object> settings = of(ConsumerSettings.TABLE, clientId,
                Map.of("max.poll.records", "10000"), List.of("consumer.", prefix));
        settings.keySet().removeAll(List.of("group.id", "group.instance.id"));
        settings.put("auto.offset.reset", "earliest");
        return forReading(settings);
    }

    private OfClient forReading(Map<String, Object> settings) {
        settings.put("group.protocol", "classic");
        settings.put("enable.auto.commit", "false");
        settings.put("allow.auto.create.topics", "false");
        if (config.exactlyOnce()) settings.put("isolation.level", "read_committed");
        return new OfClient(settings, foreign());
    }

    OfClient producer(String clientId, int thread, UUID processId) {
        Map<String, Object> settings = of(ProducerSettings.TABLE, clientId,
                config.exactlyOnce() ? EXACTLY_ONCE_PRODUCER : PRODUCER, List.of("producer."));
        if (config.exactlyOnce()) {
            settings.put("transactional.id", config.getString(StreamsConfig.APPLICATION_ID_CONFIG)
                    + "-" + processId + "-" + thread);
        }
        return new OfClient(settings, foreign());
    }

    OfClient admin(String clientId) {
        return new OfClient(of(AdminSettings.TABLE, clientId, Map.of(), List.of("admin.")), Map.of());
    }

    private Map<String, Object> of(SettingTable table, String clientId, Map<String, String> presets,
            List<String> prefixes) {
        Map<String, Object> settings = new HashMap<>(presets);
        config.originals().forEach((key, value) -> {
            if (table.has(key) && value != null) settings.put(key, value);
        });
        for (String prefix : prefixes) {
            config.originalsWithPrefix(prefix).forEach((key, value) -> {
                if (value != null) settings.put(key, value);
            });
        }
        settings.put("client.id", clientId);
        return settings;
    }

    private Map<String, Object> foreign() {
        Map<String, Object> foreign = new HashMap<>(config.originals());
        foreign.entrySet().removeIf(each -> each.getValue() == null || StreamsSettings.TABLE.has(each.getKey())
                || ConsumerSettings.TABLE.has(each.getKey()) || ProducerSettings.TABLE.has(each.getKey())
                || PREFIXES.stream().anyMatch(each.getKey()::startsWith));
        return foreign;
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
