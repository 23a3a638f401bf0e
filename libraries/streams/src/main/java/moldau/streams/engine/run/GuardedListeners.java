package moldau.streams.engine.run;

import moldau.client.TopicPartition;
import moldau.streams.engine.task.UserCode;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;

/// Wrappers that call the application's listeners through [UserCode], which marks their exceptions as user errors.
final class GuardedListeners {
    private GuardedListeners() {}

    record Restore(StateRestoreListener listener) implements StateRestoreListener {
        private static final String WHO = "The state restore listener";

        @Override
        public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
            UserCode.run(WHO, () -> listener.onRestoreStart(changelog, store, start, end));
        }

        @Override
        public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {
            UserCode.run(WHO, () -> listener.onBatchRestored(changelog, store, last, count));
        }

        @Override
        public void onRestoreEnd(TopicPartition changelog, String store, long count) {
            UserCode.run(WHO, () -> listener.onRestoreEnd(changelog, store, count));
        }

        @Override
        public void onRestoreSuspended(TopicPartition changelog, String store, long count) {
            UserCode.run(WHO, () -> listener.onRestoreSuspended(changelog, store, count));
        }
    }

    record Standby(StandbyUpdateListener listener) implements StandbyUpdateListener {
        private static final String WHO = "The standby update listener";

        @Override
        public void onUpdateStart(TopicPartition changelog, String store, long start) {
            UserCode.run(WHO, () -> listener.onUpdateStart(changelog, store, start));
        }

        @Override
        public void onBatchLoaded(TopicPartition changelog, String store, TaskId task, long last, long count,
                long end) {
            UserCode.run(WHO, () -> listener.onBatchLoaded(changelog, store, task, last, count, end));
        }

        @Override
        public void onUpdateSuspended(TopicPartition changelog, String store, long last, long end,
                SuspendReason reason) {
            UserCode.run(WHO, () -> listener.onUpdateSuspended(changelog, store, last, end, reason));
        }
    }
}
