package moldau.broker.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.state.access.Authorizer;
import moldau.state.access.Readership;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicNames;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.mirror.TopicMirror;

/// Where the dead letters of share groups go (KIP-1191) under one broker's settings and one image, and what they may
/// show there.
public record DeadLetterTopics(ConfigLayers layers, ClusterImage image) {
    /// Dead letters wait for a person, who may be on holiday.
    private static final long RETENTION_MS_MIN = Duration.ofDays(30).toMillis();
    /// What a letter may add to its record. The largest part is the group's name, which can have 32 KiB.
    private static final int HEADERS_BYTES_MAX = 64 << 10;
    /// The limit of the first job's topic is not enough. Letters are not compressed, the group may read other topics,
    /// and their limits may rise.
    private static final int LETTER_BYTES = 16 << 20;

    /// Whether a topic takes dead letters.
    public static boolean isEnabled(ClusterImage image, String topic) {
        return image.config(ConfigResource.topic(topic))
                .get(TopicSettings.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.key()) instanceof String text
                && Boolean.parseBoolean(text.strip());
    }

    /// The topics of whose jobs a topic has copies, apart from those of groups that have asked for copies.
    public static List<String> sources(ClusterImage image, String topic) {
        String listed = image.config(ConfigResource.topic(topic)).get(TopicSettings.MOLDAU_DEAD_LETTER_SOURCES.key());
        return listed == null || listed.isBlank() ? List.of() : List.of(listed.strip().split("\\s*,\\s*"));
    }

    /// What [#sources] lacks before `topic` may get copies from `source`, which may itself hold dead letters.
    public List<String> unlistedSources(String topic, String source) {
        List<String> listed = sources(image, topic);
        return Stream.concat(Stream.of(source), sources(image, source).stream())
                .filter(each -> !listed.contains(each)).toList();
    }

    public boolean hasAuthorizer() {
        return !layers.effective().get(AccessSettings.AUTHORIZER_CLASS_NAME).isEmpty();
    }

    /// The topic of a group that names none: the prefix and the group's name. If no topic can have that name, or one
    /// that takes no dead letters has it, the name is made legal and gets a suffix that follows from the group's.
    public String ownOf(String group) {
        String prefix = prefix().isEmpty()
                ? ShareGroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX.preset() : prefix();
        String plain = prefix + group;
        boolean isUsable = image.topic(plain) != null
                ? refusal(plain).isEmpty() : TopicNames.isLegal(plain) && TopicNames.collision(image, plain) == null;
        if (isUsable) return plain;
        String suffix = "-" + HexFormat.of().toHexDigits(group.hashCode());
        String legal = prefix + TopicNames.withLegalCharacters(group);
        return legal.substring(0, Math.min(legal.length(), TopicNames.LENGTH_MAX - suffix.length())) + suffix;
    }

    /// Says why dead letters cannot go to this topic until somebody changes a setting. It is empty if they can, or if
    /// the topic only has to be created.
    public String obstacle(String topic) {
        if (!topic.startsWith(prefix())) {
            return "Its name has to begin with " + prefix() + " (errors.deadletterqueue.topic.name.prefix).";
        }
        if (image.topic(topic) != null) return refusal(topic);
        if (TopicNames.check(topic) instanceof String complaint) return complaint;
        return layers.effective().get(ShareGroupSettings.ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE) ? ""
                : "It does not exist. Create it with errors.deadletterqueue.group.enable=true.";
    }

    private String refusal(String topic) {
        if (!isEnabled(image, topic)) return "It needs errors.deadletterqueue.group.enable=true.";
        var own = image.config(ConfigResource.topic(topic));
        boolean hasMoved = own.get(TopicMirror.MOVED_TO) instanceof String cluster && !cluster.isBlank();
        return hasMoved || TopicMirror.of(own::get) != null ? "It is written in another cluster." : "";
    }

    private String prefix() {
        return layers.effective().get(ShareGroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX);
    }

    /// The dead-letter topic that a broker creates for the records of `source`. It takes the largest of them, also
    /// without a key, keeps them at least as long as `source` does, and flushes them if `source` asks for that.
    public CreateTopicsRequest.Topic toCreate(String topic, String source) {
        Map<String, String> own = image.config(ConfigResource.topic(source)).toMap();
        Settings jobs = TopicConfigs.effective(layers, own);
        long retentionMs = jobs.get(TopicSettings.RETENTION_MS);
        long bytesMax = Math.max((long) jobs.get(TopicSettings.MAX_MESSAGE_BYTES) + HEADERS_BYTES_MAX,
                Math.min(LETTER_BYTES, layers.effective().get(BrokerSettings.SOCKET_REQUEST_MAX_BYTES) / 2));
        var configs = new ArrayList<>(List.of(
                config(TopicSettings.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE, true),
                config(TopicSettings.MESSAGE_TIMESTAMP_TYPE, "CreateTime"),
                config(TopicSettings.CLEANUP_POLICY, "delete"),
                config(TopicSettings.RETENTION_MS, retentionMs < 0 ? -1 : Math.max(retentionMs, RETENTION_MS_MIN)),
                config(TopicSettings.MAX_MESSAGE_BYTES, Math.min(bytesMax, Integer.MAX_VALUE))));
        Setting<String> durability = TopicSettings.MOLDAU_DURABILITY;
        if (own.containsKey(durability.key()) && jobs.get(durability).equals("fsync")) {
            configs.add(config(durability, "fsync"));
        }
        return CreateTopicsRequest.Topic.DEFAULT.withName(topic).withNumPartitions(-1).withReplicationFactor((short) -1)
                .withConfigs(configs);
    }

    private static CreateTopicsRequest.Config config(Setting<?> setting, Object value) {
        return new CreateTopicsRequest.Config(setting.key(), value.toString());
    }

    /// Whether a copy in `topic` could be read by somebody who may not read `source`. An authorizer plug-in cannot be
    /// asked who its readers are.
    public boolean hasNewReaders(String topic, String source) {
        Settings broker = layers.effective();
        String authorizer = broker.get(AccessSettings.AUTHORIZER_CLASS_NAME);
        if (authorizer.isEmpty()) return false;
        if (!authorizer.equals(AccessSettings.STANDARD_AUTHORIZER)) return true;
        var rules = new Authorizer(
                image.acls(), Set.copyOf(AccessSettings.superUsers(broker)), AccessSettings.isOpenWithoutAcl(broker));
        return !Readership.of(rules, topic).isWithin(Readership.of(rules, source));
    }
}
