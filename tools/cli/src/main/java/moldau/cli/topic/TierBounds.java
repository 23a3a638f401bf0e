package moldau.cli.topic;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;

/// The offset ranges of a tiered topic in remote storage and on its leaders' disks.
///
/// @param lastTiered the last remote offset of each partition, or -1 if none. A partition is absent if its leader does
///     not know the offset yet.
record TierBounds(Map<TopicPartition, Long> localStarts, Map<TopicPartition, ListedOffset> lastTiered) {
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;

    /// @param configs the topic's own
    /// @return null if it is not tiered
    static TierBounds of(ClusterAdmin admin, List<TopicPartition> partitions, Map<String, String> configs) {
        if (!"true".equalsIgnoreCase(configs.get("remote.storage.enable"))) return null;
        var wanted = new TreeMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) wanted.put(each, LATEST_TIERED);
        return new TierBounds(admin.offsets().at(partitions, EARLIEST_LOCAL),
                admin.offsets().ofReadyLeaders(wanted, (byte) 0));
    }

    void print(PrintStream out, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        var table = new Table("PARTITION", "REMOTE", "LOCAL");
        starts.forEach((at, start) -> table.row(at.partition(),
                lastTiered.containsKey(at) ? range(start, lastTiered.get(at).offset()) : "unknown",
                range(localStarts.get(at), ends.get(at) - 1)));
        out.println();
        table.print(out);
    }

    private static String range(long first, long last) {
        return last < first ? "none" : first + ".." + last;
    }

    void put(JsonObject json, TopicPartition at) {
        json.with("localStart", localStarts.get(at));
        if (lastTiered.containsKey(at)) json.with("lastTiered", lastTiered.get(at).offset());
    }
}
