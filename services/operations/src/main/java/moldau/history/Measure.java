package moldau.history;

/// What is remembered of a node, a topic or a group.
public enum Measure {
    /// Records a second that clients wrote.
    RECORDS_IN("recordsIn", Over.MEAN),
    /// Bytes a second that clients wrote.
    BYTES_IN("bytesIn", Over.MEAN),
    /// Bytes a second that clients read.
    BYTES_OUT("bytesOut", Over.MEAN),
    /// What 99 of 100 writes did not exceed.
    WRITE_MS("writeMs", Over.MOST),
    /// The same of reads, without their wait for records to come.
    READ_MS("readMs", Over.MOST),
    /// Bytes of logs on this node.
    SIZE("bytes", Over.MOST),
    /// Bytes that are free on the fullest of the node's disks.
    DISK_FREE("diskFree", Over.LEAST),
    /// Partitions of the cluster that miss a replica.
    MISSING("missing", Over.MOST),
    /// Records that a group has not read.
    LAG("lag", Over.MOST),
    /// How long ago the first of them was written; of a node, that of the group which is furthest behind.
    BEHIND_MS("behindMs", Over.MOST),
    /// Records a second by which a group's offsets went on.
    RECORDS_READ("recordsRead", Over.MEAN);

    /// What stands for several samples. Where a peak is the news, a mean would hide it.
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
