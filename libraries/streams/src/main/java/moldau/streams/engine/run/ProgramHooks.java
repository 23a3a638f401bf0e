package moldau.streams.engine.run;

import java.util.function.LongSupplier;
import moldau.streams.KafkaClientSupplier;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;

/// The client supplier, clock and listeners that the application has set before starting an instance.
///
/// @param wallMs the wall clock for processors and punctuation
record ProgramHooks(KafkaClientSupplier supplier, LongSupplier wallMs, StateRestoreListener restoreListener,
        StandbyUpdateListener standbyListener) {
    ProgramHooks withRestoreListener(StateRestoreListener listener) {
        return new ProgramHooks(supplier, wallMs,
                listener == null ? NoOpListener.LISTENER : new GuardedListeners.Restore(listener), standbyListener);
    }

    ProgramHooks withStandbyListener(StandbyUpdateListener listener) {
        return new ProgramHooks(supplier, wallMs, restoreListener,
                listener == null ? NoOpListener.LISTENER : new GuardedListeners.Standby(listener));
    }
}
