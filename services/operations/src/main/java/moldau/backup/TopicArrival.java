package moldau.backup;

import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.Errors;

/// Waits for brokers that have not heard of a new topic yet. All calls share one deadline, so that a topic that was
/// deleted again costs one timeout, and not one for each call.
final class TopicArrival {
    private final Links links;
    private final long deadlineMs;

    TopicArrival(Links links) {
        this.links = links;
        this.deadlineMs = links.nowMs() + links.timeoutMs();
    }

    /// Repeats the call while it is refused for an unknown topic.
    <A> A call(Supplier<A> call) {
        while (true) {
            try {
                return call.get();
            } catch (Refused e) {
                boolean mayPass = e.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION;
                if (!mayPass || links.nowMs() >= deadlineMs || !links.pause()) throw e;
            }
        }
    }

    void run(Runnable call) {
        call(() -> {
            call.run();
            return null;
        });
    }
}
