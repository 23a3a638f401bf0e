package moldau.client.net;

/// Says when a client asks for its topics' ids before it commits offsets by the topics' names. Such a commit would also
/// count for a topic that was deleted and created again. Callable from any thread.
public final class TopicCheckPace {
    /// A program that commits each record must not also fetch metadata for each.
    private static final long EVERY_MS = 1_000;

    private final Links links;
    private volatile long dueMs = Long.MIN_VALUE;

    public TopicCheckPace(Links links) {
        this.links = links;
    }

    public boolean isDue() {
        return links.nowMs() >= dueMs;
    }

    public void checked() {
        dueMs = links.nowMs() + EVERY_MS;
    }
}
