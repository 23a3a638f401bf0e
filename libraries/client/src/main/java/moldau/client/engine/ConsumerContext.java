package moldau.client.engine;

import moldau.base.settings.Settings;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.net.ClientLog;
import moldau.client.net.Leaders;
import moldau.client.net.Links;

/// What all parts of one consumer share.
public record ConsumerContext(
        Links links, Leaders leaders, ConsumerInbox inbox, Settings settings, ConsumerObserver observer) {
    /// Empty for a consumer without a group.
    public String groupId() {
        return settings.find(ConsumerSettings.GROUP_ID).orElse("");
    }

    public ClientLog log() {
        return links.log();
    }

    /// How long to wait before something that failed is asked again.
    public long backoffMs() {
        return settings.get(ConnectionSettings.RETRY_BACKOFF_MS);
    }

    /// Runs `task` on the loop, not before so many milliseconds have passed. Callable from any thread.
    public void after(long ms, Runnable task) {
        long atNanos = links.nanosIn(ms);
        links.loop().insist(() -> links.loop().at(atNanos, task::run));
    }
}
