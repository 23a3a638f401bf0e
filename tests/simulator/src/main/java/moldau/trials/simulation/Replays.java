package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.log.Log;
import moldau.log.OpeningHints;
import moldau.log.Workbench;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TieredId;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.OwnSettings;
import moldau.state.cluster.RecordVersions;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.batch.Batch;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.RemoteRecord;

/// Builds state afresh from what is stored, as a node would after a restart.
final class Replays {
    private static final int OPEN_FILES_MAX = 16;

    private Replays() {}

    /// The metadata before `end`, from the oldest snapshot that the log continues; null if the files do not have it.
    static ClusterImage image(LogFiles log, long end) {
        for (String name : log.files().keySet()) {
            boolean isSnapshot = name.endsWith(".checkpoint") && LogFiles.offsetOf(name) > 0;
            if (!isSnapshot && !(name.endsWith(".log") && LogFiles.offsetOf(name) == 0)) continue;
            List<Batch> snapshot = isSnapshot ? log.batchesOf(name) : List.of();
            List<Batch> rest = log.batches(LogFiles.offsetOf(name), end, 0);
            if (snapshot == null || rest == null || LogFiles.offsetOf(name) > end) continue;
            var fold = new ClusterFold(ClusterImage.EMPTY);
            LogFiles.forEachValue(snapshot, value -> fold.apply(MetadataRecord.readFramed(value)));
            OwnSettings.restore(fold.image(), fold::apply);
            LogFiles.forEachValue(rest, value -> fold.apply(MetadataRecord.readFramed(value)));
            return fold.image();
        }
        return null;
    }

    /// The metadata of a node that starts from a snapshot of `image`.
    static ClusterImage throughSnapshot(ClusterImage image) {
        var fold = new ClusterFold(ClusterImage.EMPTY);
        var out = new WireWriter();
        image.records(record -> {
            record.writeFramed(out.begin(), RecordVersions.of(record, image.metadataVersion()));
            fold.apply(MetadataRecord.readFramed(new WireReader(ByteBuffer.wrap(out.toBytes()))));
        });
        return fold.image();
    }

    /// The remote segments of the partitions that are `wanted`.
    static TierCatalog catalog(List<Batch> batches, Predicate<TieredId> wanted) {
        var catalog = new TierCatalog();
        LogFiles.forEachValue(batches, value -> {
            RemoteRecord record = RemoteRecord.readFramed(value);
            if (TierCatalog.subject(record) instanceof TieredId of && wanted.test(of)) catalog.apply(record);
        });
        return catalog;
    }

    /// Recovers a copy of the files of `live`, as if its process had been killed.
    static Log log(Log live, LogFiles files, long wallMs) {
        var disk = new SimDisk(new LogDir("/replay"));
        files.writeTo(disk, Path.ROOT.child(live.partition().toString()));
        Log log = Log.open(disk, live.partition(), live.settings(), new OpeningHints(
                false, live.recoveryPoint(), live.earliestOffset(), live.highWatermark(), live.cleanEnd(), wallMs));
        log.use(new Workbench(disk, OPEN_FILES_MAX));
        log.highWatermark(live.highWatermark());
        return log;
    }
}
