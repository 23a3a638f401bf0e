package moldau.broker.mirror;

import java.util.concurrent.CompletionException;
import moldau.base.Printable;
import moldau.wire.Errors;

/// Why a step of a mirror could not be done this time. The message is for the operator.
final class MirrorFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    MirrorFailure(String message) {
        super(message, null, false, false);
    }

    static void check(short error, String what) {
        if (error != Errors.NONE) throw new MirrorFailure(text(error, what, null));
    }

    /// @param message from the response; null if it has none
    static String text(short error, String what, String message) {
        return what + ": " + (message == null || message.isEmpty() ? Errors.name(error) : Printable.escape(message));
    }

    /// Returns the message of what a future failed with. Anything else is a bug, and is thrown on.
    static String message(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof MirrorFailure) return cause.getMessage();
        throw new CompletionException(cause);
    }
}
