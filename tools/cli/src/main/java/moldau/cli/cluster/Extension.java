package moldau.cli.cluster;

import java.util.Locale;

/// Something that Moldau has and Apache Kafka 4.4 lacks, and what becomes of it on a node that runs Apache Kafka. The
/// most serious come first.
enum Extension {
    COMPACTED_REMOTE_STORAGE("Compacted topics in remote storage", """
            Apache Kafka cannot read the remote part of a compacted topic. While it leads a partition, consumers
            get only the records on its disk, and consumer groups and share groups that are behind skip the rest.
            It removes tombstones from its disk after delete.retention.ms, so a deleted key can come back later.
            The remote segments are kept, and can be read again when Moldau leads.
            Before you switch, copy the records into a topic without remote storage."""),
    MIRRORS("Mirrors", """
            Apache Kafka does not copy a mirrored topic, and accepts writes to it. Promote or delete the mirror before
            you switch."""),
    MOVED_TOPICS("Topics that have moved to another cluster", """
            Apache Kafka accepts writes to them, and those records never reach the other cluster. Revoke the permission
            Write, or delete the topics, before you switch."""),
    DELETED_TOPICS("Deleted topics that can be undeleted", """
            Apache Kafka removes their files for good. Undelete those that you still need before you switch."""),
    RESTORES("Unfinished restores", """
            Apache Kafka cannot continue a restore, and accepts writes to the incomplete topic. Finish the restore, or
            delete the topic, before you switch."""),
    GROUP_ACLS("ACLs for groups", """
            Apache Kafka matches them with nobody, so members lose what they allow and gain what they deny. Its brokers
            cannot join while there is a deny ACL for a group. Replace them with ACLs for users before you switch."""),
    PROTECTED_DEAD_LETTERS("Dead letters that need Read on the topics of their jobs", """
            Apache Kafka shows the copies of jobs to everybody who may read the dead-letter topic. If you use ACLs,
            check who that is before you switch."""),
    REMOTE_STORAGE("Remote storage without a plug-in", """
            Apache Kafka needs Aiven's tiered storage plug-in, with the same rsm.config.* settings. Without the
            plug-in it serves only the records on its disk, and groups that are behind skip the rest. The remote
            segments are kept. Records that you delete in that time can come back: repeat the request on Moldau."""),
    FSYNC("Flush to disk before the acknowledgement", """
            Apache Kafka acknowledges a record before it is on disk, so a power failure of all replicas can lose it.
            The topic setting flush.messages=1 comes closest."""),
    DELAYED_DELIVERY("Delayed delivery in share groups", """
            Apache Kafka delivers a record at once, even if its header names a later time. Where very many records
            wait, it may also deliver records again that were finished behind them. Its retention does not wait
            for delayed records, so it can delete old ones before they are delivered."""),
    RETRY_BACKOFF("Backoff between deliveries in share groups", """
            Apache Kafka delivers a released record again at once, so the record reaches its delivery limit sooner."""),
    ORDER_BY_KEY("Order by key in share groups", """
            Apache Kafka delivers the records of one key in any order, and to several consumers at once."""),
    TIME_TO_LIVE("Time to live in share groups", """
            Apache Kafka delivers a record however old it is."""),
    REQUIRED_SCHEMAS("Required schemas", """
            Apache Kafka accepts records without a schema, and they stay in the topic."""),
    SCHEMA_REGISTRY("Schema registry", """
            Apache Kafka has no schema registry, so serializers need a Moldau node or another registry. The schemas
            stay in their topic."""),
    REST_PROXY("REST proxy", """
            Apache Kafka has no REST proxy, so HTTP clients need a Moldau node or another proxy."""),
    HTTP("Web console, Prometheus metrics, health checks and warnings", """
            Apache Kafka serves none of them. Probes and scrapers need another target, such as a JMX exporter."""),
    BALANCER("Automatic balancing and healing", """
            Apache Kafka moves no replica by itself, and does not replace the replicas of a lost broker."""),
    PLUG_INS("Directory of plug-ins", """
            Apache Kafka loads plug-ins only from its class path, and does not start if one is missing there."""),
    OTHER_SETTINGS("Other settings of Moldau", """
            Apache Kafka ignores them.""");

    final String title;
    final String consequence;

    Extension(String title, String consequence) {
        this.title = title;
        this.consequence = consequence;
    }

    /// The name in JSON, such as `order-by-key`.
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Whether this extension rules out a switch, because Apache Kafka cannot serve all records in any configuration.
    boolean blocksSwitch() {
        return this == COMPACTED_REMOTE_STORAGE;
    }

    /// @param key of a `moldau.*` setting that somebody has set
    /// @param value null if it is a secret
    /// @return null if this value asks for nothing that Apache Kafka lacks
    static Extension ofSetting(String key, String value) {
        return switch (key) {
            case "moldau.durability" -> FSYNC.unless(value, "replicated");
            case "moldau.schema.required" -> REQUIRED_SCHEMAS.unless(value, "");
            case "moldau.share.not.before.header" -> DELAYED_DELIVERY.unless(value, "");
            case "moldau.share.retry.backoff.ms" -> RETRY_BACKOFF.unless(value, "0");
            case "moldau.share.order.by.key" -> ORDER_BY_KEY.unless(value, "false");
            case "moldau.share.ttl.ms" -> TIME_TO_LIVE.unless(value, "-1");
            case "moldau.balance" -> "act".equals(value) ? BALANCER : null;
            case "moldau.plugins" -> PLUG_INS.unless(value, "");
            case "moldau.registry.listeners" -> SCHEMA_REGISTRY.unless(value, "");
            case "moldau.rest.listeners" -> REST_PROXY.unless(value, "");
            case "moldau.rest.origins", "moldau.rest.dialect" -> null;
            case "moldau.http.listeners", "moldau.metrics.listeners", "moldau.warnings.url", "moldau.warnings.topic" ->
                    HTTP.unless(value, "");
            // These settings only permit or limit features that other settings turn on.
            case "moldau.remote.compact", "moldau.share.retry.backoff.max.ms" -> null;
            case "moldau.share.kafka.defaults" -> null;
            case "moldau.mirror" -> MIRRORS.unless(value, "");
            case "moldau.mirror.moved.to" -> MOVED_TOPICS.unless(value, "");
            case "moldau.restore.from" -> RESTORES.unless(value, "");
            case "moldau.dead.letter.sources" -> PROTECTED_DEAD_LETTERS.unless(value, "");
            case "moldau.leader.epoch.min", "moldau.balance.history" -> null;
            default -> key.startsWith("moldau.mirror.") ? null : OTHER_SETTINGS;
        };
    }

    private Extension unless(String value, String off) {
        return off.equalsIgnoreCase(value) ? null : this;
    }
}
