package moldau.streams.engine.task;

import java.util.function.Supplier;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;

/// Wraps the exceptions of application code. A stream thread uses an exception's class to recognize a timeout, an
/// invalid offset or fencing, and then recovers. Serdes, processors and listeners may use their own Kafka clients and
/// throw the same classes, so their exceptions must not reach the thread unwrapped.
///
/// Checked exceptions count like unchecked ones, because Kotlin and Scala throw them freely. An `Error` is shown to no
/// handler but the uncaught exception handler.
///
/// | call | an exception goes to |
/// |---|---|
/// | deserializer of a source | the deserialization exception handler |
/// | serializer of a sink | the production exception handler, and then the processing exception handler |
/// | processor or punctuator, with the stores and partitioners that it calls | the processing exception handler |
/// | anything else that a task calls | the uncaught exception handler, through [#ofTask] |
/// | restore and standby listeners, task assignor, client supplier | the uncaught exception handler, through [#call] |
/// | any of the three exception handlers above | the uncaught exception handler |
/// | state listener, interceptors of the clients | the log; the record or the change of state goes on |
///
/// A task whose call ended with an exception is never committed: see [StreamTask#failure].
public final class UserCode {
    private UserCode() {}

    /// Wraps an exception from a task for its thread. A [TaskMigratedException] or [TaskCorruptedException] passes
    /// unchanged, as in Kafka Streams, and the work since the last commit is then redone.
    ///
    /// @param what failed, as the start of a sentence
    static StreamsException ofTask(String what, Throwable thrown) {
        return thrown instanceof StreamsException own ? own : wrapped(what, thrown);
    }

    /// Calls application code outside any task. There is no work to redo, so even task exceptions are wrapped as fatal.
    ///
    /// @param who names the code, as the start of a sentence
    public static <R> R call(String who, Supplier<R> code) {
        try {
            return code.get();
        } catch (TaskMigratedException | TaskCorruptedException thrown) {
            throw wrapped(who + " failed", thrown);
        } catch (Exception thrown) {
            throw ofTask(who + " failed", thrown);
        }
    }

    /// As [#call], without a result.
    public static void run(String who, Runnable code) {
        call(who, () -> {
            code.run();
            return null;
        });
    }

    private static StreamsException wrapped(String what, Throwable thrown) {
        return new StreamsException(what + ": " + thrown, thrown);
    }
}
