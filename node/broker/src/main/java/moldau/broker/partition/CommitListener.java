package moldau.broker.partition;

/// Notifies a partition's coordinator whenever the high watermark advances.
public interface CommitListener {
    void committed(long highWatermark);
}
