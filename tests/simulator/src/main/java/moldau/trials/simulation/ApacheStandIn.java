package moldau.trials.simulation;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.client.TopicPartition;
import moldau.log.SmallFile;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.WireReader;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.message.Api;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;

/// Our node in the role of an Apache Kafka node that has no plug-in for our object store (F91). It does the three
/// things by which such a node endangers data. `ToApacheAndBackTest` shows them with a real one.
///
/// - It registers without the feature by which our brokers know each other.
/// - It takes the first offset on its disk for the start of a tiered log. It announces that to its followers and
///   writes it into `log-start-offset-checkpoint`, and it neither reads nor changes our own file for the start.
/// - Its snapshots of the metadata lack the `moldau.*` settings of topics and groups. The node that comes after it
///   must still have the same image as all others (I49).
final class ApacheStandIn implements Disguise {
    private static final String TIER_START = "moldau-tier-start";
    private static final Path START_CHECKPOINT = new Path("log-start-offset-checkpoint");
    private static final Path METADATA = new Path("__cluster_metadata-0");
    /// As long as the name that it replaces, so that the frame stays valid.
    private static final String OTHER_FEATURE = "apache.version";

    private final Stage stage;
    private final Machine machine;
    /// Our own files of the start offsets as they were before, by their paths.
    private final Map<Path, String> unchanged = new HashMap<>();

    ApacheStandIn(Stage stage, Machine machine) {
        this.stage = stage;
        this.machine = machine;
    }

    @Override
    public Map<String, String> settings() {
        return StorelessBroker.SETTINGS;
    }

    @Override
    public void putOn() {
        machine.host().rewriteSent(() -> new FrameRewriter(ApacheStandIn::withoutOurFeature));
        SimDisk disk = machine.disk();
        var starts = new ArrayList<String>();
        for (TopicPartition each : tieredPartitions()) {
            List<Long> segments = Copy.segmentBases(disk, new Path(each.toString()));
            if (segments.isEmpty()) continue;
            starts.add(each.topic() + " " + each.partition() + " " + segments.getFirst() + "\n");
            unchanged.put(startFile(each), SmallFile.text(disk, startFile(each)));
            write(startFile(each), null);
        }
        // The other logs of this shape have lost no record, so they need no entry.
        if (!starts.isEmpty()) write(START_CHECKPOINT, "0\n" + starts.size() + "\n" + String.join("", starts));
    }

    @Override
    public void takeOff() {
        machine.host().rewriteSent(null);
        for (TopicPartition each : tieredPartitions()) write(startFile(each), unchanged.get(startFile(each)));
        for (Path each : machine.disk().list(METADATA)) {
            if (each.name().endsWith(".checkpoint")) dropOurSettings(each);
        }
    }

    private static List<TopicPartition> tieredPartitions() {
        return Stream.of(Migration.HISTORY, Migration.EXPIRING)
                .flatMap(topic -> Stage.partitions(topic, Migration.PARTITIONS).stream()).toList();
    }

    private static Path startFile(TopicPartition partition) {
        return new Path(partition.toString()).child(TIER_START);
    }

    /// @param text null removes the file
    private void write(Path path, String text) {
        SimDisk disk = machine.disk();
        if (text != null) {
            SmallFile.replace(disk, path, text);
        } else if (disk.exists(path)) {
            disk.delete(path);
            disk.syncDirectory(path.parent());
        }
    }

    private static byte[] withoutOurFeature(byte[] frame) {
        if (ByteBuffer.wrap(frame).getShort() != Api.BROKER_REGISTRATION.key()) return frame;
        return new String(frame, StandardCharsets.ISO_8859_1).replace(BrokerImage.MOLDAU_FEATURE, OTHER_FEATURE)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private void dropOurSettings(Path snapshot) {
        var out = new ByteArrayOutputStream();
        long nextOffset = 0;
        try (var builder = new BatchBuilder(); var records = new Records()) {
            for (Batches all = new Batches().over(SmallFile.bytes(machine.disk(), snapshot)); all.next(); ) {
                Batch batch = all.batch();
                builder.begin();
                for (records.over(batch); records.next(); ) {
                    if (!batch.isControl() && isOurSetting(records.value().duplicate())) {
                        stage.reached().saw("Apache Kafka left a setting out of a snapshot");
                    } else {
                        builder.append(batch.maxTimestamp(), records.key(), records.value(), List.of());
                    }
                }
                ByteBuffer built = builder.build(Head.DEFAULT.withControl(batch.isControl())
                        .withBaseOffset(nextOffset).withLeaderEpoch(batch.leaderEpoch()));
                nextOffset += builder.count();
                while (built.hasRemaining()) out.write(built.get());
            }
        }
        SmallFile.replace(machine.disk(), snapshot, ByteBuffer.wrap(out.toByteArray()));
    }

    private static boolean isOurSetting(ByteBuffer record) {
        return MetadataRecord.readFramed(new WireReader(record)) instanceof ConfigRecord it
                && it.resourceType() != ConfigResource.BROKER && it.name().startsWith("moldau.");
    }
}
