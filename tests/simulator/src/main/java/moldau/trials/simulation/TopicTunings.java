package moldau.trials.simulation;

import static moldau.trials.simulation.Tuning.never;
import static moldau.trials.simulation.Tuning.to;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Chance;
import moldau.wire.message.CreateTopicsRequest;

/// What a [Steward] changes of a topic: every setting there is. Under none of the values may anything be lost that
/// [Remains] holds for kept.
final class TopicTunings {
    private static final String TIER_STAYS = "the tiered topic is created so, and stays tiered";
    private static final long WEEK_MS = 604_800_000;
    private static final int SEGMENT_BYTES_MIN = 1024;

    private TopicTunings() {}

    static List<Tuning> all(Profile.Storage storage) {
        return List.of(
                to("cleanup.policy", "delete", "compact", "compact,delete", "delete", "compact", ""),
                to("retention.ms", WEEK_MS, -1, WEEK_MS, 2000),
                to("retention.bytes", -1, 1 << 16, -1, 1 << 14),
                to("min.cleanable.dirty.ratio", 0.0, 0.5, 1.0, 0.01),
                to("min.compaction.lag.ms", 0, 2000),
                to("max.compaction.lag.ms", Long.MAX_VALUE, 3000),
                to("delete.retention.ms", 86_400_000, 0),
                to("file.delete.delay.ms", 60_000, 0, 1000),
                to("internal.segment.bytes", SEGMENT_BYTES_MIN, 4096, 1 << 14, storage.segmentBytes()),
                to("segment.bytes", 1 << 20, 1 << 30),
                to("segment.ms", WEEK_MS, 1000, 5000),
                to("segment.jitter.ms", 0, 500),
                to("segment.index.bytes", 10_485_760, 64),
                to("index.interval.bytes", 4096, 0, 100),
                to("preallocate", true, false),
                to("flush.messages", Long.MAX_VALUE, 1, 100),
                to("flush.ms", Long.MAX_VALUE, 1000),
                to("max.message.bytes", 1_048_588, 1 << 16),
                to("message.timestamp.type", "CreateTime", "LogAppendTime"),
                to("message.timestamp.before.max.ms", Long.MAX_VALUE, 600_000),
                to("message.timestamp.after.max.ms", 3_600_000, 60_000),
                to("compression.type", "producer", "zstd", "uncompressed", "lz4", "snappy", "gzip"),
                to("compression.gzip.level", -1, 9, 1),
                to("compression.lz4.level", 9, 1),
                to("compression.zstd.level", 3, 1),
                to("min.insync.replicas", storage.inSyncMin(), storage.replicas()),
                to("moldau.durability", storage.fsync() ? "fsync" : "replicated", "fsync"),
                to("leader.replication.throttled.replicas", "", "*"),
                to("follower.replication.throttled.replicas", "", "*"),
                never("unclean.leader.election.enable", "whoever sets it gives up what was acknowledged"),
                to("max.decompressed.message.bytes", 2_147_483_639, 1 << 16),
                never("errors.deadletterqueue.*", "the topic of dead letters is created so"),
                never("moldau.balance.pinned", "only the planner reads it"),
                never("moldau.mirror*", "the mirrors of the shape mirroring set them"),
                never("moldau.leader.epoch.min", "the mirrors of the shape mirroring set it"),
                never("moldau.restore.from", "only moldau restore sets it, and no simulated client restores"),
                never("moldau.dead.letter.sources", "brokers set it when they write dead letters"),
                never("moldau.retention.from.ms", "only moldau restore sets it, and no simulated client restores"),
                never("moldau.schema.required", "a simulated node has no registry"),
                never("moldau.remote.compact", TIER_STAYS),
                never("remote.storage.enable", TIER_STAYS),
                never("remote.log.copy.disable", TIER_STAYS),
                never("remote.log.delete.on.disable", TIER_STAYS));
    }

    /// What is changed of a tiered topic as well.
    static List<Tuning> ofTier() {
        return List.of(
                to("local.retention.ms", 1000, 250, -2),
                to("local.retention.bytes", 1, 2048, -2),
                to("remote.copy.lag.ms", 0, 250),
                to("remote.copy.lag.bytes", -1, 1));
    }

    /// A new topic with small segments, that is kept in any way.
    static CreateTopicsRequest.Topic wish(String name, Profile profile, Chance chance) {
        Profile.Storage storage = profile.storage();
        var configs = new ArrayList<CreateTopicsRequest.Config>();
        int segmentBytes = SEGMENT_BYTES_MIN << chance.below(profile.shape().isEverything() ? 1 : 4);
        configs.add(new CreateTopicsRequest.Config("internal.segment.bytes", "" + segmentBytes));
        configs.add(new CreateTopicsRequest.Config("min.insync.replicas", "" + storage.inSyncMin()));
        configs.add(new CreateTopicsRequest.Config("min.cleanable.dirty.ratio", "0.0"));
        configs.add(new CreateTopicsRequest.Config("cleanup.policy",
                List.of("delete", "compact", "compact,delete").get(chance.below(3))));
        if (profile.shape().isEverything()) configs.addAll(RemoteStorage.topicConfigs(chance));
        return CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(1 + chance.below(2))
                .withReplicationFactor((short) storage.replicas()).withConfigs(storage.configs(configs));
    }
}
