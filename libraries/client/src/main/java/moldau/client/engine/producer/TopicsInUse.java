package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.settings.Settings;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ProducerSettings;
import moldau.client.net.Leaders;
import moldau.client.net.Links;

/// Tracks the topics that a producer writes to. It refreshes their metadata periodically to discover new partitions,
/// and forgets idle topics. It is thread-safe.
final class TopicsInUse {
    private final Links links;
    private final Leaders leaders;
    private final long everyMs;
    private final long idleMs;
    private final Map<String, Long> usedMs = new TreeMap<>();
    private boolean isWatching;
    private boolean isDoubting;
    private boolean isClosed;

    TopicsInUse(Links links, Leaders leaders, Settings settings) {
        this.links = links;
        this.leaders = leaders;
        this.everyMs = Math.max(settings.get(ConnectionSettings.METADATA_MAX_AGE_MS),
                Math.max(1, settings.get(ConnectionSettings.RETRY_BACKOFF_MS)));
        this.idleMs = settings.get(ProducerSettings.METADATA_MAX_IDLE_MS);
    }

    synchronized void use(String topic) {
        usedMs.put(topic, links.nowMs());
        if (isWatching || isClosed) return;
        isWatching = true;
        links.loop().insist(this::scheduleRefresh);
    }

    /// Asks about all topics now, because a leader may have changed or a topic may have been replaced.
    synchronized void doubt() {
        if (isDoubting || isClosed || usedMs.isEmpty()) return;
        isDoubting = true;
        List<String> topics = List.copyOf(usedMs.keySet());
        links.loop().insist(() -> leaders.look(topics).whenComplete((_, _) -> endDoubt()));
    }

    private synchronized void endDoubt() {
        isDoubting = false;
    }

    private void scheduleRefresh() {
        links.loop().at(links.nanosIn(everyMs), this::refreshMetadata);
    }

    private void refreshMetadata() {
        List<String> inUse = inUse();
        if (inUse.isEmpty()) return;
        leaders.look(inUse).whenComplete((_, _) -> scheduleRefresh());
    }

    /// Forgets idle topics and returns the others. The periodic refresh stops if none is left.
    private synchronized List<String> inUse() {
        if (isClosed) usedMs.clear();
        for (String each : List.copyOf(usedMs.keySet())) {
            if (links.nowMs() - usedMs.get(each) <= idleMs) continue;
            usedMs.remove(each);
            leaders.forget(each);
        }
        isWatching = !usedMs.isEmpty();
        return new ArrayList<>(usedMs.keySet());
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    synchronized void close() {
        isClosed = true;
    }
}
