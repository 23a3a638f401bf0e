package moldau.broker.partition;

/// Told of every move of a partition's high watermark: the coordinator that lives on that partition.
public interface CommitListener {
    void committed(long highWatermark);
}
