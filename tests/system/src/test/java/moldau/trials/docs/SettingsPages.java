package moldau.trials.docs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.base.settings.IgnoredSettings;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ClientMetricsSettings;
import moldau.broker.config.GroupSettings;
import moldau.broker.config.ReplicationSettings;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.config.TopicDefaults;
import moldau.broker.config.TopicSettings;
import moldau.broker.config.WithoutEffect;
import moldau.client.config.AdminSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.IgnoredClientSettings;
import moldau.client.config.ProducerSettings;
import moldau.streams.engine.config.StreamsSettings;

/// Writes the reference of settings from the tables in which the code declares them.
final class SettingsPages {
    private static final String REMOTE_STORAGE = "Remote storage";
    private static final String WITHOUT_EFFECT = "Settings without effect";
    private static final String REFUSED = """
            A node refuses to start with `security.providers`, or if `ssl.engine.factory.class` names a class that is
            not Apache Kafka's own.

            """;
    /// A node accepts these at runtime, as Apache Kafka does, but reads them only from its file when it starts.
    private static final List<String> READ_FROM_THE_FILE = List.of(
            "metric.reporters", "num.io.threads", "principal.builder.class", "sasl.login.refresh.window.factor");
    /// The sections of the node's page. A setting goes to the first section whose pattern its key contains.
    private static final List<Map.Entry<String, String>> NODE_SECTIONS = List.of(
            Map.entry("Moldau's own settings", "^moldau\\."),
            Map.entry(REMOTE_STORAGE, "remote|tiered|^log\\.local\\."),
            Map.entry("Security", "^(ssl|sasl|security|delegation|authorizer|principal)\\.|reauth|authentication"),
            Map.entry("Groups and offsets", "^(group|offsets?|share|errors)\\."),
            Map.entry("Transactions", "transaction|txn|^producer\\.id\\."),
            Map.entry("Logs", "^(log|compression)\\.|message\\..*bytes|log\\.dirs$"),
            Map.entry("Replication", "replica|leader"),
            Map.entry("Controller and quorum", "^(controller|metadata)\\."),
            Map.entry("Node, listeners and other settings", ""));

    private SettingsPages() {}

    /// The text of each page, by its file name.
    static Map<String, String> all() {
        return Map.of("node.md", node(), "topic.md", topic(), "group.md", group(), "clients.md", clients(),
                "streams.md", streams());
    }

    private static String node() {
        var sections = new LinkedHashMap<String, List<Setting<?>>>();
        NODE_SECTIONS.forEach(section -> sections.put(section.getKey(), new ArrayList<>()));
        sections.put(WITHOUT_EFFECT, new ArrayList<>());
        BrokerSettings.TABLE.all().forEach(setting -> sections.get(sectionOf(setting.key())).add(setting));

        var page = new StringBuilder("""
                # Node settings

                These are the settings of brokers and controllers, with the defaults that apply when you give a
                configuration file. [Configuration](../configuration.md) explains how to set them.

                A change needs a restart, unless the description says *dynamic*. You can change a dynamic setting at
                runtime with `kafka-configs.sh --entity-type brokers` or in the web console. Of the dynamic security
                settings, only the keystore and the truststore change on an open listener. The others apply to
                listeners that you add later.
                """);
        var table = new SettingsTable("", WithoutEffect.BROKER, SettingsPages::updateMode);
        sections.forEach((title, settings) -> {
            page.append(section(title, (title.equals(WITHOUT_EFFECT) ? REFUSED : "") + table.of(settings)));
            if (title.equals(REMOTE_STORAGE)) {
                page.append("\n### Object store\n\n").append(prefixed("rsm.config.", TierStoreSettings.STORE));
                page.append("\n### Remote log metadata\n\n").append(prefixed("rlmm.config.", TierStoreSettings.TOPIC));
            }
        });
        var plain = new SettingsTable(IgnoredSettings.NONE);
        return page
                + section("Replication throttles", "You can set these only at runtime.\n\n"
                        + plain.of(ReplicationSettings.THROTTLES.all()))
                + section("Client telemetry", "Set these with `kafka-configs.sh --entity-type client-metrics`.\n\n"
                        + plain.of(ClientMetricsSettings.TABLE.all()));
    }

    private static String sectionOf(String key) {
        if (!WithoutEffect.BROKER.why(key).isEmpty()) return WITHOUT_EFFECT;
        return NODE_SECTIONS.stream().filter(section -> Pattern.compile(section.getValue()).matcher(key).find())
                .findFirst().orElseThrow().getKey();
    }

    private static String updateMode(Setting<?> setting) {
        if (READ_FROM_THE_FILE.contains(setting.key())) return "Only the value in the configuration file counts.";
        return switch (setting.traits().updateMode()) {
            case READ_ONLY -> "";
            case PER_BROKER -> "*Dynamic, per broker.*";
            case CLUSTER_WIDE -> "*Dynamic.*";
        };
    }

    private static String prefixed(String prefix, SettingTable table) {
        return new SettingsTable(prefix, IgnoredSettings.NONE, _ -> "").of(table.all());
    }

    private static String topic() {
        return """
                # Topic settings

                Set these with `moldau topic alter NAME -c key=value`, with `kafka-configs.sh --entity-type topics` or
                in the web console. Changes take effect at once. Many defaults come from a [node setting](node.md).

                """ + new SettingsTable("", WithoutEffect.TOPIC, SettingsPages::inheritance)
                .of(TopicSettings.TABLE.all());
    }

    private static String inheritance(Setting<?> setting) {
        String nodeKey = TopicDefaults.synonym(setting.key());
        return nodeKey.isEmpty() ? "" : "Node setting: `" + nodeKey + "`.";
    }

    private static String group() {
        return """
                # Group settings

                Set these with `kafka-configs.sh --entity-type groups` or in the web console. Changes take effect at
                once. Most defaults and bounds come from the `group.*` [node settings](node.md#groups-and-offsets).

                """ + new SettingsTable(WithoutEffect.GROUP).of(GroupSettings.TABLE.all());
    }

    private static String clients() {
        Predicate<Setting<?>> isSecurity = setting -> SecuritySettings.TABLE.has(setting.key());
        Predicate<Setting<?>> isCommon = isSecurity.negate().and(SettingsPages::isAlikeInAllClients);
        Predicate<Setting<?>> isOwn = isSecurity.or(isCommon).negate();
        Predicate<Setting<?>> isForShareOnly = setting -> setting.key().startsWith("share.");
        String notForShare = ConsumerSettings.TABLE.all().stream()
                .filter(setting -> !setting.traits().internal()).map(Setting::key)
                .filter(key -> IgnoredClientSettings.CONSUMER.why(key).isEmpty())
                .filter(key -> !IgnoredClientSettings.SHARE_CONSUMER.why(key).isEmpty())
                .sorted().collect(Collectors.joining("`, `", "`", "`"));
        return """
                # Client settings

                These are the settings of [Moldau's Java clients](../../develop/java-clients.md). All clients also take
                the [common settings](#common-settings) and the [security settings](#security).
                """
                + section("Common settings", part(ProducerSettings.TABLE, IgnoredClientSettings.PRODUCER, isCommon))
                + section("Producer", part(ProducerSettings.TABLE, IgnoredClientSettings.PRODUCER, isOwn))
                + section("Consumer", part(ConsumerSettings.TABLE, IgnoredClientSettings.CONSUMER,
                        isOwn.and(isForShareOnly.negate())))
                + section("Share consumer", "A share consumer takes the consumer's settings, and these:\n\n"
                        + part(ConsumerSettings.TABLE, IgnoredClientSettings.SHARE_CONSUMER, isForShareOnly)
                        + "\nIt rejects the settings that its group decides, and ignores " + notForShare + ".\n")
                + section("Admin client", part(AdminSettings.TABLE, IgnoredClientSettings.ADMIN, isOwn))
                + section("Security", part(ProducerSettings.TABLE, IgnoredClientSettings.PRODUCER, isSecurity));
    }

    private static boolean isAlikeInAllClients(Setting<?> setting) {
        Predicate<Setting<?>> hasItsKey = each -> each.key().equals(setting.key());
        String inProducer = part(ProducerSettings.TABLE, IgnoredClientSettings.PRODUCER, hasItsKey);
        return inProducer.equals(part(ConsumerSettings.TABLE, IgnoredClientSettings.CONSUMER, hasItsKey))
                && inProducer.equals(part(AdminSettings.TABLE, IgnoredClientSettings.ADMIN, hasItsKey));
    }

    private static String part(SettingTable table, IgnoredSettings ignored, Predicate<Setting<?>> isShown) {
        return new SettingsTable(ignored).of(table.all().stream().filter(isShown).toList());
    }

    private static String streams() {
        return """
                # Streams settings

                These are the settings of [Moldau Streams](../../develop/streams.md). An application also takes
                [client settings](clients.md), optionally with the prefix `producer.`, `consumer.` or `admin.`.

                """ + new SettingsTable(StreamsSettings.IGNORED).of(StreamsSettings.TABLE.all());
    }

    private static String section(String title, String body) {
        return "\n## " + title + "\n\n" + body;
    }
}
