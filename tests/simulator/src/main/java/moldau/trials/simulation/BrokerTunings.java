package moldau.trials.simulation;

import static moldau.trials.simulation.Tuning.never;
import static moldau.trials.simulation.Tuning.to;

import java.util.List;

/// What a [Steward] changes of all brokers at once: every setting that a running broker takes. A name that ends
/// with `*` stands for all that begin so.
///
/// Topics that say nothing themselves have these, too, and keep all they have.
final class BrokerTunings {
    private static final String UNLOCKED = "listeners of simulated nodes have no locks";
    private static final String TIERED = "tiered topics have values of their own; see TopicTunings";
    private static final String OF_TOPICS = "would let records go from topics that are to keep them; see TopicTunings";
    private static final String PLUG_INS = "simulated nodes load no plug-ins";
    private static final long DAY_MS = 86_400_000;
    private static final int MANY = 1_000_000;

    private BrokerTunings() {}

    static List<Tuning> all(Profile.Storage storage) {
        return List.of(
                to("compression.type", "producer", "zstd", "uncompressed", "lz4", "snappy", "gzip"),
                to("compression.gzip.level", -1, 9),
                to("compression.lz4.level", 9, 1),
                to("compression.zstd.level", 3, 1),
                to("log.cleaner.backoff.ms", 500, 2000),
                to("log.cleaner.dedupe.buffer.size", 134_217_728, 1 << 20),
                to("log.cleaner.io.buffer.load.factor", 0.9, 0.5),
                to("log.cleaner.io.buffer.size", 524_288, 1024),
                to("log.cleaner.io.max.bytes.per.second", Double.MAX_VALUE, 65_536.0),
                to("log.cleaner.threads", 1, 2),
                to("log.cleaner.delete.retention.ms", DAY_MS, 0),
                to("log.cleaner.min.cleanable.ratio", 0.5, 0.0),
                to("log.cleaner.min.compaction.lag.ms", 0, 2000),
                to("log.cleaner.max.compaction.lag.ms", Long.MAX_VALUE, 3000),
                to("log.flush.interval.messages", Long.MAX_VALUE, 1, 100),
                to("log.flush.interval.ms", Long.MAX_VALUE, 1000),
                to("log.index.interval.bytes", 4096, 0),
                to("log.index.size.max.bytes", 10_485_760, 64),
                to("log.message.timestamp.type", "CreateTime", "LogAppendTime"),
                to("log.message.timestamp.after.max.ms", 3_600_000, 60_000),
                to("log.message.timestamp.before.max.ms", Long.MAX_VALUE, 600_000),
                to("log.preallocate", true, false),
                to("log.roll.ms", 7 * DAY_MS, 3000),
                to("log.roll.jitter.ms", 0, 500),
                to("log.segment.bytes", 1 << 20, 1 << 30),
                to("log.segment.delete.delay.ms", 2000, 0),
                to("message.max.bytes", 1_048_588, 1 << 20),
                to("min.insync.replicas", storage.inSyncMin(), storage.replicas()),
                to("moldau.durability", storage.fsync() ? "fsync" : "replicated", "fsync"),
                to("producer.id.expiration.ms", DAY_MS, 2 * DAY_MS),
                to("num.replica.fetchers", 1, 2),
                to("num.io.threads", 8, 16),
                to("num.network.threads", 3, 6),
                to("num.recovery.threads.per.data.dir", 2, 4),
                to("background.threads", 10, 20),
                to("max.connection.creation.rate", Integer.MAX_VALUE, MANY),
                to("max.connections", Integer.MAX_VALUE, MANY),
                to("max.connections.per.ip", Integer.MAX_VALUE, MANY),
                to("max.connections.per.ip.overrides", "", "10.0.0.1:" + MANY),
                to("group.consumer.assignment.interval.ms", 1000, 0),
                to("group.streams.assignment.interval.ms", 1000, 0),
                to("group.share.assignment.interval.ms", 1000, 0),
                to("group.coordinator.cached.buffer.max.bytes", 1_048_588, 1 << 20),
                to("share.coordinator.cached.buffer.max.bytes", 1_048_588, 1 << 20),
                to("transaction.partition.verification.enable", true, false),
                never("log.cleanup.policy", OF_TOPICS),
                never("log.retention.ms", OF_TOPICS),
                never("log.retention.bytes", OF_TOPICS),
                to("moldau.observer.enable", true, false),
                never("moldau.repair.wait.ms", "a short wait gives up what only a missing replica has"),
                never("unclean.leader.election.enable", "whoever sets it gives up what was acknowledged"),
                to("max.decompressed.message.bytes", 2_147_483_639, 1 << 16),
                to("group.consumer.assignor.offload.enable", true, false),
                to("group.streams.assignor.offload.enable", true, false),
                to("group.share.assignor.offload.enable", true, false),
                never("errors.deadletterqueue.*", "dead letters would wait for ever, or go where nobody reads them"),
                never("moldau.share.kafka.defaults", "whoever sets it gives up failed jobs"),
                never("log.remote.*", TIERED),
                never("log.local.retention.*", TIERED),
                never("moldau.balance*", "only the balancer reads them, and it is no part of a simulated node"),
                never("moldau.topic.undelete.*", "the shape undeleting sets what it needs of them"),
                never("cordoned.log.dirs", "a topic that is made anew would have no place"),
                never("listeners", "fixed while a node runs"),
                never("listener.security.protocol.map", "fixed while a node runs"),
                never("config.providers", PLUG_INS),
                never("metric.reporters", PLUG_INS),
                never("principal.builder.class", PLUG_INS),
                never("sasl.*", UNLOCKED),
                never("ssl.*", UNLOCKED));
    }

    /// What is changed as well where brokers have remote storage.
    static List<Tuning> ofTier() {
        return List.of(
                to("follower.fetch.last.tiered.offset.enable", true, false),
                to("remote.log.manager.copy.max.bytes.per.second", 4096, Long.MAX_VALUE),
                to("remote.log.manager.fetch.max.bytes.per.second", 4096, Long.MAX_VALUE),
                to("remote.log.manager.copier.thread.pool.size", 10, 5),
                to("remote.log.manager.expiration.thread.pool.size", 10, 5),
                to("remote.log.manager.follower.thread.pool.size", 2, 1),
                to("remote.log.reader.threads", 10, 5),
                to("remote.fetch.max.wait.ms", 500, 100),
                to("remote.list.offsets.request.timeout.ms", 30_000, 1000),
                to("remote.log.index.file.cache.total.size.bytes", 1 << 30, 1 << 20));
    }
}
