package moldau.client.engine.admin;

import moldau.client.Refused;
import moldau.wire.Errors;

/// A key of a [BulkCall] is to be asked about again, whatever the setting `retries` says, because its leader or its
/// coordinator has moved or is not ready.
public final class NotReady extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotReady(RuntimeException why) {
        super(why.getMessage(), why, false, false);
    }

    /// Returns the key's error if there is no time for another attempt.
    public RuntimeException why() {
        return (RuntimeException) getCause();
    }

    /// As [Refused#check], for a request that is repeated after any retriable error.
    static void check(short error, String subject, String message) {
        if (error == Errors.NONE) return;
        var why = new Refused(error, subject, message);
        throw Errors.retriable(error) ? new NotReady(why) : why;
    }

    /// As [Refused#check], for a request that is repeated only if its coordinator has moved, or has only just begun.
    static void checkCoordinator(short error, String subject, String message) {
        if (isCoordinatorMoving(error)) throw new NotReady(new Refused(error, subject, message));
        Refused.check(error, subject, message);
    }

    static boolean isCoordinatorMoving(short error) {
        return error == Errors.COORDINATOR_LOAD_IN_PROGRESS || error == Errors.COORDINATOR_NOT_AVAILABLE
                || error == Errors.NOT_COORDINATOR;
    }
}
