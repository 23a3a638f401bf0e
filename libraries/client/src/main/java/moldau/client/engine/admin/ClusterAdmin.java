package moldau.client.engine.admin;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.config.AdminSettings;
import moldau.client.config.IgnoredClientSettings;
import moldau.client.engine.ClosingStep;
import moldau.client.net.Links;
import moldau.client.net.Wait;

/// Administers a cluster, with one class for each subject. It is thread-safe.
///
/// ```java
///   admin.topics().delete("clicks");
///   admin.configs().describe(AdminConfigs.TOPIC, names, null).await().accepted();
///   admin.quorum().describeRequest().sendTo(broker);
/// ```
public final class ClusterAdmin implements AutoCloseable {
    private final Links links;
    private final ClosingStep closing = new ClosingStep();

    public ClusterAdmin(Links links) {
        this.links = links;
    }

    /// Opens an admin client. It connects to `bootstrap.servers`, or else to `bootstrap.controllers`, which serve fewer
    /// requests (KIP-919).
    ///
    /// @param settings see [moldau.client.admin.AdminClientConfig]
    /// @throws IllegalArgumentException if settings are invalid; the message names all of them
    public static ClusterAdmin open(Map<String, String> settings) {
        return open(null, settings);
    }

    /// As [#open(Map)]. A client of brokers runs in `lent` unless that is null.
    public static ClusterAdmin open(World lent, Map<String, String> settings) {
        Settings checked = Settings.parse(AdminSettings.TABLE, settings).orThrow();
        IgnoredClientSettings.warn(IgnoredClientSettings.ADMIN, checked);
        int timeoutMs = checked.get(AdminSettings.DEFAULT_API_TIMEOUT_MS);
        List<String> controllers = checked.get(AdminSettings.BOOTSTRAP_CONTROLLERS);
        if (controllers == null || controllers.isEmpty()) return new ClusterAdmin(Links.of(lent, checked, timeoutMs));
        if (settings.containsKey("bootstrap.servers")) {
            throw new IllegalArgumentException("bootstrap.servers and bootstrap.controllers cannot both be set");
        }
        return new ClusterAdmin(Links.toControllers(checked, controllers, timeoutMs));
    }

    /// Opens another admin client, which shares this one's world if that was lent.
    public ClusterAdmin openAnother(Map<String, String> settings) {
        return open(links.lentWorld(), settings);
    }

    public AdminNodes nodes() {
        return new AdminNodes(links);
    }

    public AdminQuorum quorum() {
        return new AdminQuorum(links);
    }

    public AdminTopics topics() {
        return new AdminTopics(links, (int) links.timeoutMs());
    }

    public TopicTrash trash() {
        return new TopicTrash(links);
    }

    public AdminConfigs configs() {
        return new AdminConfigs(links);
    }

    public AdminOffsets offsets() {
        return new AdminOffsets(links, (int) links.timeoutMs());
    }

    public AdminReplicas replicas() {
        return new AdminReplicas(links, (int) links.timeoutMs());
    }

    public AdminLogDirs logDirs() {
        return new AdminLogDirs(links);
    }

    public AdminGroups groups() {
        return new AdminGroups(links);
    }

    public AdminGroupOffsets groupOffsets() {
        return new AdminGroupOffsets(links);
    }

    public AdminShareOffsets shareOffsets() {
        return new AdminShareOffsets(links);
    }

    public AdminTransactions transactions() {
        return new AdminTransactions(links);
    }

    public AdminUsers users() {
        return new AdminUsers(links);
    }

    public AdminTokens tokens() {
        return new AdminTokens(links);
    }

    public AdminAcls acls() {
        return new AdminAcls(links);
    }

    public AdminQuotas quotas() {
        return new AdminQuotas(links);
    }

    public AdminObservations observations() {
        return new AdminObservations(links);
    }

    public AdminBackups backups() {
        return new AdminBackups(links);
    }

    /// Begins a wait by this client's clock, which may be simulated.
    public Wait waiting() {
        return Wait.on(links);
    }

    /// Waits for the result of [AdminRequest#sendTo] and its like, up to [#timeoutMs].
    public <V> V await(CompletableFuture<V> result) {
        return links.await(result);
    }

    /// @param deadlineMs by [#nowMs]
    public <V> V await(CompletableFuture<V> result, long deadlineMs) {
        return links.await(result, deadlineMs);
    }

    /// How long a call waits in all, with its retries.
    public long timeoutMs() {
        return links.timeoutMs();
    }

    /// Milliseconds that never go back.
    public long nowMs() {
        return links.nowMs();
    }

    public long wallMs() {
        return links.wallMs();
    }

    public List<Endpoint> bootstrap() {
        return links.bootstrap();
    }

    /// Whether an error on the client's own thread has made it unusable for good.
    public boolean hasFailed() {
        return links.failure().hasHappened();
    }

    /// Returns the connections, for their state and for the requests that read or write records.
    public Links links() {
        return links;
    }

    @Override
    public void close() {
        closing.run(links::close);
    }
}
