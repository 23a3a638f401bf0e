package moldau.cli.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.ReadAsOptions;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.consumer.WholeBatches;
import moldau.client.engine.stored.TimeLookup;
import moldau.records.value.LatestSchemas;
import moldau.records.value.RecordDecoder;
import moldau.registry.rest.RegistryClient;
import moldau.wire.message.MetadataResponse;

/// The cluster as a query sees it: topics, the offsets of their committed records, and readers for them.
final class TopicSource {
    private static final byte READ_COMMITTED = 1;

    /// An offset range of one partition; `to` is exclusive.
    record Slice(TopicPartition partition, long from, long to) {
        long size() {
            return to - from;
        }

        boolean contains(long offset) {
            return offset >= from && offset < to;
        }
    }

    /// @param decided each partition from its first record to its first open transaction
    /// @param undecided the offsets from there on, which a reader of committed records cannot read yet
    record Extent(List<Slice> decided, List<Slice> undecided) {}

    private final ClusterClients cluster;
    private final Supplier<RegistryClient> registry;
    private final ReadAsOptions choices;
    /// Null until a query needs it. All its threads share it.
    private RegistryClient opened;

    TopicSource(ClusterClients cluster, Supplier<RegistryClient> registry, ReadAsOptions choices) {
        this.cluster = cluster;
        this.registry = registry;
        this.choices = choices;
        cluster.prefer("max.partition.fetch.bytes", Integer.toString(2 << 20));
        cluster.prefer("fetch.max.bytes", Integer.toString(4 << 20));
        // A reader that has come to the end of a partition moves to the next without waiting for more records.
        cluster.prefer("fetch.max.wait.ms", "10");
    }

    List<String> topics() {
        return cluster.admin().topics().list().stream().map(MetadataResponse.Topic::name).toList();
    }

    Extent whole(String topic) {
        ClusterAdmin admin = cluster.admin();
        var latest = new TreeMap<TopicPartition, Long>();
        for (TopicPartition each : admin.topics().partitions(topic)) latest.put(each, AdminOffsets.LATEST);
        // Read the high watermarks before the last stable offsets, so that records produced in between do not appear to
        // be held back by an open transaction.
        Map<TopicPartition, ListedOffset> written = admin.offsets().at(latest);
        Map<TopicPartition, ListedOffset> ends = admin.offsets().at(latest, READ_COMMITTED);
        var slices = new ArrayList<Slice>();
        admin.offsets().at(latest.keySet(), AdminOffsets.EARLIEST)
                .forEach((each, start) -> slices.add(new Slice(each, start, ends.get(each).offset())));
        return new Extent(slices.stream().filter(each -> each.size() > 0).toList(), slices.stream()
                .map(each -> new Slice(each.partition, each.to, written.get(each.partition).offset()))
                .filter(each -> each.size() > 0).toList());
    }

    /// The parts of these slices that can have records within the bounds. Timestamps need not rise with offsets, so
    /// only the earliest time, and not the latest, shortens a slice.
    List<Slice> within(List<Slice> whole, ScanBounds bounds) {
        List<Slice> wanted = whole.stream().filter(each -> bounds.partitions.contains(each.partition.partition()))
                .toList();
        Map<TopicPartition, Long> byTime = bounds.timesMs.least <= 0 ? Map.of() : TimeLookup.firstOffsets(
                cluster.admin(), wanted.stream().map(Slice::partition).toList(), bounds.timesMs.least);
        var slices = new ArrayList<Slice>();
        for (Slice each : wanted) {
            long first = byTime.getOrDefault(each.partition, each.from);
            long from = Math.max(Math.max(each.from, first), bounds.offsets.least);
            long last = Math.min(each.to - 1, bounds.offsets.most);
            if (first >= 0 && from <= last) slices.add(new Slice(each.partition, from, last + 1));
        }
        return slices;
    }

    synchronized PlainConsumer consumer(WholeBatches<?> shape, int batchesMax) {
        return cluster.batchConsumer(Map.of("isolation.level", "read_committed", "auto.offset.reset", "none",
                "enable.auto.commit", "false", "max.poll.records", Integer.toString(batchesMax)), shape);
    }

    LatestSchemas latestSchemas() {
        return LatestSchemas.fixed(this::registry);
    }

    private synchronized RegistryClient registry() {
        if (opened == null) opened = registry.get().forDecoding();
        return opened;
    }

    /// Creates a decoder for the topic. Each thread needs its own.
    RecordDecoder decoder(String topic) {
        return new RecordDecoder(registry()).readAs(choices.key(topic), choices.value(topic));
    }

    /// The columns that the topic has before any of its records is read.
    TopicColumns columns(String topic, Set<String> inferred, ScriptRelease release) {
        return new TopicColumns(ColumnType.of(choices.key(topic)), ColumnType.of(choices.value(topic)), inferred,
                release);
    }
}
