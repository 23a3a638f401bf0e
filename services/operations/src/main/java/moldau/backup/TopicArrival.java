package moldau.backup;

import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.client.net.Wait;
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
        return Wait.on(links).upTo(Math.max(0, deadlineMs - links.nowMs()))
                .retry(call, e -> e instanceof Refused it && it.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    void run(Runnable call) {
        call(() -> {
            call.run();
            return null;
        });
    }
}
