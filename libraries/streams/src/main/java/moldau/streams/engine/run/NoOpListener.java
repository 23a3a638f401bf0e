package moldau.streams.engine.run;

import moldau.client.TopicPartition;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;

/// The no-op listener that is used when the application sets no restore or standby listener.
enum NoOpListener implements StateRestoreListener, StandbyUpdateListener {
    LISTENER;

    @Override
    public void onRestoreStart(TopicPartition partition, String store, long start, long end) {}

    @Override
    public void onBatchRestored(TopicPartition partition, String store, long end, long count) {}

    @Override
    public void onRestoreEnd(TopicPartition partition, String store, long total) {}

    @Override
    public void onUpdateStart(TopicPartition partition, String store, long start) {}

    @Override
    public void onBatchLoaded(TopicPartition partition, String store, TaskId task, long last, long count, long end) {}

    @Override
    public void onUpdateSuspended(TopicPartition partition, String store, long last, long end, SuspendReason why) {}
}
