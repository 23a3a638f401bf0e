package moldau.history;

/// A metric that the history stores for a node, a topic or a group.
public enum Measure {
    /// Records a second that clients wrote.
    RECORDS_IN("recordsIn", Over.MEAN),
    /// Bytes a second that clients wrote.
    BYTES_IN("bytesIn", Over.MEAN),
    /// Bytes a second that clients read.
    BYTES_OUT("bytesOut", Over.MEAN),
    /// The 99th percentile of the produce latency.
    WRITE_MS("writeMs", Over.MOST),
    /// The 99th percentile of the fetch latency, without the time spent waiting for records.
    READ_MS("readMs", Over.MOST),
    /// Bytes of logs on this node.
    SIZE("bytes", Over.MOST),
    /// Bytes that are free on the fullest of the node's disks.
    DISK_FREE("diskFree", Over.LEAST),
    /// Partitions of the cluster that miss a replica.
    MISSING("missing", Over.MOST),
    /// Records that a group has not read.
    LAG("lag", Over.MOST),
    /// The age of a group's oldest unread record. For a node, the maximum of all groups.
    BEHIND_MS("behindMs", Over.MOST),
    /// The records per second by which a group's offsets advanced.
    RECORDS_READ("recordsRead", Over.MEAN);

    /// How several samples are aggregated. Some metrics use an extreme, because a mean would hide their peaks.
    enum Over { MEAN, MOST, LEAST }

    private final String key;
    private final Over over;

    Measure(String key, Over over) {
        this.key = key;
        this.over = over;
    }

    /// Its name in JSON.
    public String key() {
        return key;
    }

    Over over() {
        return over;
    }
}
