package moldau.streams.engine.run;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import moldau.client.Unreachable;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.Translation;
import moldau.client.net.Links;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.errors.StreamsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides how long an instance keeps retrying while the cluster is unreachable.
///
/// Kafka's clients retry for `default.api.timeout.ms`, and `task.timeout.ms` begins only then. The instance's admin
/// client fails at once if every broker refuses the connection, so that first period is added here.
final class Outage {
    private static final Logger LOG = LoggerFactory.getLogger(Outage.class);
    private static final long RETRY_MS = 100;
    private static final long NONE = Long.MIN_VALUE;

    private final Links links;
    private final long graceMs;
    private long sinceMs = NONE;

    /// @param graceMs how long to keep retrying after the first call has timed out
    Outage(Application application, long graceMs) {
        this.links = application.admin().links();
        this.graceMs = graceMs;
    }

    /// Creates an outage whose grace period is `task.timeout.ms`.
    static Outage ofTasks(Application application) {
        return new Outage(application, application.settings().get(StreamsSettings.TASK_TIMEOUT_MS));
    }

    /// Ends the outage, because a call has succeeded.
    void end() {
        sinceMs = NONE;
    }

    /// Records a failed call, and backs off if the call failed immediately.
    ///
    /// @param calledMs when that call began
    /// @return false if the caller should stop retrying
    boolean allowsRetry(long calledMs) {
        if (sinceMs == NONE) sinceMs = calledMs;
        long nowMs = links.nowMs();
        if (nowMs - sinceMs - links.timeoutMs() >= graceMs) return false;
        return links.sleep(Math.max(0, calledMs + RETRY_MS - nowMs));
    }

    /// Retries a call until the cluster responds.
    ///
    /// @param what describes the requested data in the log and in the exception
    /// @throws StreamsException with a [TimeoutException] as its cause, if the time is over or the wait is cancelled
    <T> T await(String what, BooleanSupplier isCancelled, Supplier<T> call) {
        end();
        while (true) {
            long calledMs = links.nowMs();
            try {
                return call.get();
            } catch (TimeoutException | Unreachable silent) {
                if (sinceMs == NONE) LOG.warn("Waiting for the cluster, to get {}: {}", what, silent.getMessage());
                if (isCancelled.getAsBoolean() || !allowsRetry(calledMs)) {
                    throw new StreamsException("Could not get " + what + " in time: " + silent.getMessage(),
                            Translation.of(silent));
                }
            }
        }
    }
}
