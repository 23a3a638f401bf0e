package moldau.console.api;

import java.util.List;
import moldau.http.CallerClients;
import moldau.http.Routes;

/// All that a console answers about its cluster.
public final class Apis {
    private Apis() {}

    /// @param release of this software, as people are told it
    /// @param pages beside the usual ones, such as `analytics`
    /// @param pulse of the node that has this console, as `memory` is
    public static Routes of(CallerClients cluster, String release, List<String> pages, Pulse pulse, NodeMemory memory) {
        var routes = new Routes();
        var views = new Views(cluster, memory);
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
        new AccessApi(cluster).answerOn(routes);
        new QuotaApi(cluster).answerOn(routes);
        var feeds = new FeedApi(cluster, routes);
        new RecordApi(cluster, views).answerOn(routes, feeds);
        new ChartApi(cluster).answerOn(feeds);
        new SubjectApi(cluster).answerOn(routes);
        new GroupApi(cluster, views).answerOn(routes);
        pulse.answerOn(routes, cluster);
        return routes;
    }
}
