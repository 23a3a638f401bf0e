package moldau.streams.engine.run;

import java.util.function.LongSupplier;
import moldau.streams.KafkaClientSupplier;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;

/// What the program has handed to an instance before its start.
///
/// @param wallMs the time that processors are told, by which they are punctuated
record ProgramHooks(KafkaClientSupplier supplier, LongSupplier wallMs, StateRestoreListener restoreListener,
        StandbyUpdateListener standbyListener) {
    ProgramHooks withRestoreListener(StateRestoreListener listener) {
        return new ProgramHooks(supplier, wallMs,
                listener == null ? SilentListener.LISTENER : new GuardedListeners.Restore(listener), standbyListener);
    }

    ProgramHooks withStandbyListener(StandbyUpdateListener listener) {
        return new ProgramHooks(supplier, wallMs, restoreListener,
                listener == null ? SilentListener.LISTENER : new GuardedListeners.Standby(listener));
    }
}
