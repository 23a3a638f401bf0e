package moldau.client.config;

import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import org.slf4j.LoggerFactory;

/// The rule for what the program's code throws when a client calls it. It is never taken for an error of the cluster,
/// and no record is lost, skipped or committed because of it. Checked exceptions count like unchecked ones, because
/// Kotlin and Scala throw them freely.
///
/// | code | what it throws |
/// |---|---|
/// | a step of a call: serializer, partitioner, assignor, commit callback | ends that call, through [#call] |
/// | deserializer, rebalance listener, `configure` | ends that call, as a [KafkaException] or an `Error` |
/// | interceptor, send callback | an exception is logged; an `Error` ends the call or fails the producer |
/// | metrics reporter, gauge, cluster listener, `close` | is logged, even an `Error`: [#tell], [#close] |
/// | login callback handler, TLS engine factory | fails that connection's authentication, even an `Error` |
public final class PluginCalls {
    private PluginCalls() {}

    /// Calls code whose failure ends the program's call.
    public static <R> R call(Object plugin, Supplier<R> code) {
        try {
            return code.get();
        } catch (Refused | Unreachable thrown) {
            throw ofAnotherClient(plugin, thrown);
        }
    }

    /// As [#call], without a result.
    public static void run(Object plugin, Runnable code) {
        call(plugin, () -> {
            code.run();
            return null;
        });
    }

    /// Wraps an engine exception that a plug-in got from a client of its own, so that it causes no retry and is not
    /// reported as an error of this client's cluster.
    public static KafkaException ofAnotherClient(Object plugin, RuntimeException thrown) {
        return new KafkaException(plugin.getClass().getName() + " failed: " + thrown, thrown);
    }

    /// Calls a plug-in that only observes, and logs whatever it throws. The call happens in the middle of the client's
    /// work, such as returning records, which an exception must not abort.
    public static void tell(Object plugin, String method, Runnable code) {
        try {
            code.run();
        } catch (Throwable thrown) {
            log(plugin, method, thrown);
        }
    }

    /// Closes a plug-in if it can be closed.
    ///
    /// @return what it threw, which has been logged; or null
    public static Throwable close(Object plugin) {
        try {
            if (plugin instanceof AutoCloseable closeable) closeable.close();
            return null;
        } catch (Throwable thrown) {
            log(plugin, "close", thrown);
            return thrown;
        }
    }

    private static void log(Object plugin, String method, Throwable thrown) {
        LoggerFactory.getLogger(PluginCalls.class).warn("{} failed in {}()", plugin.getClass().getName(), method,
                thrown);
    }

    /// Throws what the program's code threw earlier, as it is, even if it is checked.
    ///
    /// @return never; it lets the caller write `throw`
    @SuppressWarnings("unchecked")
    public static <T extends Throwable> RuntimeException rethrow(Throwable thrown) throws T {
        throw (T) thrown;
    }
}
