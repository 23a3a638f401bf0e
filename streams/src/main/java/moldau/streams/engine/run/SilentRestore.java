package moldau.streams.engine.run;

import moldau.client.TopicPartition;
import moldau.streams.processor.StateRestoreListener;

/// Hears nothing.
enum SilentRestore implements StateRestoreListener {
    LISTENER;

    @Override
    public void onRestoreStart(TopicPartition partition, String store, long start, long end) {}

    @Override
    public void onBatchRestored(TopicPartition partition, String store, long end, long count) {}

    @Override
    public void onRestoreEnd(TopicPartition partition, String store, long total) {}
}
