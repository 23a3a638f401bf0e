package moldau.console.api;

import java.util.List;
import java.util.Map;
import moldau.http.CallerClients;
import moldau.http.Routes;

/// Assembles all routes of the console's JSON API.
public final class Apis {
    /// Routes whose successful requests are audited by the broker alone. For any other change, the console writes the
    /// audit entry.
    private static final List<String> AUDITED_BY_BROKERS = List.of(
            "/api/deleted-topics/purge", "/api/deleted-topics/undelete", "/api/groups/{group}/delete",
            "/api/groups/{group}/reset", "/api/groups/{group}/settings", "/api/mirrors/change", "/api/moves",
            "/api/moves/cancel", "/api/moves/elect", "/api/quotas", "/api/rules", "/api/rules/delete", "/api/settings",
            "/api/topics", "/api/topics/{topic}/delete", "/api/topics/{topic}/partitions",
            "/api/topics/{topic}/settings", "/api/transactions/abort", "/api/users", "/api/users/delete");

    private Apis() {}

    /// @param release the Moldau version to display
    /// @param pages the optional pages to show, such as `analytics`
    /// @param pulse the live traffic figures of the node that runs this console
    public static Routes of(CallerClients cluster, String release, List<String> pages, Pulse pulse, NodeMemory memory) {
        return of(cluster, release, pages, pulse, memory, Map.of());
    }

    /// For a console outside a node, which does not know the brokers' release.
    ///
    /// @param setup what the pages are told about how the console was started
    public static Routes standalone(CallerClients cluster, Map<String, ?> setup) {
        return of(cluster, "", List.of(), new Pulse(null, -1), NodeMemory.NONE, setup);
    }

    private static Routes of(CallerClients cluster, String release, List<String> pages, Pulse pulse, NodeMemory memory,
            Map<String, ?> setup) {
        var routes = new Routes();
        var views = new Views(cluster, memory);
        new HereApi(cluster, memory, setup).answerOn(routes);
        new ClusterApi(cluster, views, release, pages, memory).answerOn(routes);
        new HistoryApi(cluster, views, memory).answerOn(routes);
        var topics = new TopicApi(cluster, views);
        topics.answerOn(routes);
        new SettingApi(cluster, views, topics::forget).answerOn(routes);
        new RecoveryApi(cluster, topics::forget).answerOn(routes);
        new MoveApi(cluster, views).answerOn(routes);
        new BalanceApi(cluster, memory).answerOn(routes);
        new TransactionApi(cluster, views).answerOn(routes);
        new MirrorApi(cluster, views).answerOn(routes);
        new ConnectApi(cluster, views).answerOn(routes);
        new ConnectRestartApi(cluster).answerOn(routes);
        new AccessApi(cluster).answerOn(routes);
        new QuotaApi(cluster).answerOn(routes);
        var feeds = new FeedApi(cluster, routes);
        new RecordApi(cluster, views).answerOn(routes, feeds);
        new ReplayApi(cluster).answerOn(routes);
        new ChartApi(cluster).answerOn(feeds);
        new SubjectApi(cluster).answerOn(routes);
        new SchemaVersionApi(cluster, memory).answerOn(routes);
        new GroupApi(cluster, views).answerOn(routes);
        new GroupResetApi(cluster, views).answerOn(routes);
        new ExplanationApi(cluster).answerOn(routes);
        new ClientApi(cluster, views).answerOn(routes);
        pulse.answerOn(routes, cluster);
        return routes.auditedByBrokers(AUDITED_BY_BROKERS);
    }
}
