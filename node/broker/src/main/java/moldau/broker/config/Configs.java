package moldau.broker.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.log.LogSettings;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Problem;
import moldau.state.cluster.Sorted;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Rules;
import moldau.wire.batch.SchemaMark;
import moldau.wire.mirror.TopicMirror;

/// All configs in effect under one image, each worked out once. One per loop: topics without own
/// configs share one [TopicTuning].
public final class Configs implements TopicTuning.Source {
    private final NodeSettings node;
    private final ConfigLayers file;
    private Sorted<String, String> allBrokers = Sorted.empty();
    private Sorted<String, String> broker = Sorted.empty();
    private ConfigLayers layers;
    private ConnectionLimits connections;
    private final List<Resolved<?>> caches = new ArrayList<>();
    private final Resolved<TopicTuning> tunings = resolved(Configs::tuning);
    private final Resolved<TopicTuning> stateTunings = resolved(Configs::stateTuning);
    private final Resolved<TopicTuning> changelogTunings = resolved(Configs::changelogTuning);

    public Configs(NodeSettings node) {
        this.node = node;
        this.file = ConfigLayers.of(node);
        this.layers = file;
    }

    /// This node's settings under the dynamic configs of `image`.
    public ConfigLayers layers(ClusterImage image) {
        Sorted<String, String> all = image.config(ConfigResource.ALL_BROKERS);
        Sorted<String, String> own = image.config(ConfigResource.broker(node.nodeId()));
        if (all != allBrokers || own != broker) {
            allBrokers = all;
            broker = own;
            layers = file.with(all.toMap(), own.toMap());
            caches.forEach(Resolved::clear);
            connections = null;
        }
        for (int i = 0; i < caches.size(); i++) caches.get(i).tidy(image);
        return layers;
    }

    /// Checks a change of this broker's dynamic configs as the controller would, if it had this broker's file.
    ///
    /// @param changes a null value deletes its key
    public Problem checkOwn(ClusterImage image, Map<String, String> changes) {
        ConfigResource self = ConfigResource.broker(node.nodeId());
        Map<String, String> before = image.config(self).toMap();
        var after = new LinkedHashMap<>(before);
        changes.forEach((key, value) -> after.compute(key, (_, _) -> value));
        return new NodeConfigRules(node).check(image, self, before, after);
    }

    /// A cache of what `resolve` makes of stored settings, which follows the images that [#layers] is given.
    <T> Resolved<T> resolved(BiFunction<ConfigLayers, Map<String, String>, T> resolve) {
        var cache = new Resolved<>(resolve);
        caches.add(cache);
        return cache;
    }

    /// How many connections this node takes under `image`.
    public ConnectionLimits connections(ClusterImage image) {
        ConfigLayers now = layers(image);
        if (connections == null) connections = ConnectionLimits.of(now);
        return connections;
    }

    @Override
    public TopicTuning of(String topic, ClusterImage image) {
        return (InternalTopics.has(topic) ? stateTunings : topic.endsWith("-changelog") ? changelogTunings : tunings)
                .of(layers(image), image.config(ConfigResource.topic(topic)));
    }

    /// An internal topic always flushes. One without a time limit needs all its records, so the node's limit of size
    /// does not apply (I57). Some releases of Apache Kafka create such topics without saying so.
    private static TopicTuning stateTuning(ConfigLayers layers, Map<String, String> overrides) {
        var own = new LinkedHashMap<>(overrides);
        own.put(TopicSettings.MOLDAU_DURABILITY.key(), InternalTopics.DURABILITY);
        if ("-1".equals(own.get(TopicSettings.RETENTION_MS.key()))) {
            own.putIfAbsent(TopicSettings.RETENTION_BYTES.key(), "-1");
        }
        if (TopicConfigs.hasDefaultDeleteRetention(layers, overrides)) {
            own.put(TopicSettings.DELETE_RETENTION_MS.key(), InternalTopics.DELETE_RETENTION_MS);
        }
        return tuning(layers, own);
    }

    /// Both Kafka Streams and our library end the names of their changelogs alike.
    private static TopicTuning changelogTuning(ConfigLayers layers, Map<String, String> overrides) {
        TopicTuning plain = tuning(layers, overrides);
        return new TopicTuning(plain.log().withCompaction(plain.log().compaction().ofChangelog()), plain.rules(),
                plain.minIsr(), plain.leading(), plain.following(), plain.allowsUncleanElection());
    }

    private static TopicTuning tuning(ConfigLayers layers, Map<String, String> overrides) {
        Settings topic = TopicConfigs.effective(layers, overrides);
        boolean isOrWasMirrored = TopicMirror.of(overrides::get) != null
                || TopicMirror.firstOwnEpoch(overrides.get(TopicMirror.PROMOTED_AT)) >= 0;
        LogSettings log = TopicConfigs.log(topic).withMirroring(isOrWasMirrored)
                .withRetentionAge(TopicConfigs.retentionAge(layers, overrides, topic))
                .withProducerExpirationMs(layers.effective().get(BrokerLogSettings.PRODUCER_ID_EXPIRATION_MS));
        if (TopicConfigs.isUnset(TopicSettings.MAX_COMPACTION_LAG_MS.key(), layers, overrides)) {
            log = log.withCompaction(log.compaction().withDefaultLag());
        }
        // Without a tier no segment would ever be copied, and so none would expire.
        if (log.tiering().isOn() && TierStoreSettings.place(layers.effective()) == TierStoreSettings.Place.NOWHERE) {
            log = log.withTiering(log.tiering().withoutCopies());
        }
        return new TopicTuning(log, rules(topic), topic.get(TopicSettings.MIN_INSYNC_REPLICAS),
                throttled(topic, TopicSettings.LEADER_REPLICATION_THROTTLED_REPLICAS),
                throttled(topic, TopicSettings.FOLLOWER_REPLICATION_THROTTLED_REPLICAS),
                topic.get(TopicSettings.UNCLEAN_LEADER_ELECTION_ENABLE));
    }

    private static ThrottledSet throttled(Settings topic, Setting<List<String>> replicas) {
        return ThrottledSet.of(topic.find(replicas).orElse(List.of()));
    }

    /// One of [ReplicationSettings#THROTTLES] as it holds under `image`.
    public long rate(Setting<Long> setting, ClusterImage image) {
        String text = layers(image).effective().given().get(setting.key());
        return text != null && setting.read(text) instanceof Setting.Reading.Good<Long>(Long rate)
                ? rate : setting.preset();
    }

    private static Rules rules(Settings topic) {
        Rules rules = Rules.DEFAULT
                .withCompacted(topic.get(TopicSettings.CLEANUP_POLICY).contains("compact"))
                .withAppendTime(topic.get(TopicSettings.MESSAGE_TIMESTAMP_TYPE).equals("LogAppendTime"))
                .withTimestampMs(
                        topic.get(TopicSettings.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
                        topic.get(TopicSettings.MESSAGE_TIMESTAMP_AFTER_MAX_MS))
                .withSchemaRequired(topic.get(TopicSettings.MOLDAU_SCHEMA_REQUIRED).stream()
                        .map(each -> SchemaMark.valueOf(each.toUpperCase(Locale.ROOT))).toList())
                .withBatchBytesMax(topic.get(TopicSettings.MAX_MESSAGE_BYTES))
                .withRecordBytesMax(topic.get(TopicSettings.MAX_DECOMPRESSED_MESSAGE_BYTES));
        return switch (topic.get(TopicSettings.COMPRESSION_TYPE)) {
            case "uncompressed" -> rules.withCompression(Compression.NONE);
            case "gzip" -> rules.withCompression(new Compression(
                    Codec.GZIP, topic.get(TopicSettings.COMPRESSION_GZIP_LEVEL)));
            case "snappy" -> rules.withCompression(Compression.of(Codec.SNAPPY));
            case "lz4" -> rules.withCompression(new Compression(
                    Codec.LZ4, topic.get(TopicSettings.COMPRESSION_LZ4_LEVEL)));
            case "zstd" -> rules.withCompression(new Compression(
                    Codec.ZSTD, topic.get(TopicSettings.COMPRESSION_ZSTD_LEVEL)));
            default -> rules;
        };
    }
}
