package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.UndeletedTopic;
import moldau.wire.message.DescribeClusterResponse.DeletedTopic;

/// The deleted topics that can be undeleted, and the scheduled backups.
public final class RecoveryApi {
    private final CallerClients cluster;
    private final Runnable topicsChanged;

    RecoveryApi(CallerClients cluster, Runnable topicsChanged) {
        this.cluster = cluster;
        this.topicsChanged = topicsChanged;
    }

    void answerOn(Routes routes) {
        routes.get("/api/deleted-topics", explained(this::list))
                .post("/api/deleted-topics/undelete", explained(call -> change(call, true)))
                .post("/api/deleted-topics/purge", explained(call -> change(call, false)));
    }

    /// Adds the state of a node's scheduled backups, for callers who may describe the cluster.
    public static Routes answerBackups(Routes routes, CallerClients cluster, Supplier<Map<String, Object>> backups) {
        return routes.get("/api/backups", explained(call -> SmallAnswer.send(call,
                cluster.mayDescribe() ? backups.get() : Map.of("denied", CallerClients.NEEDS_DESCRIBE))));
    }

    private void list(Call call) throws IOException {
        SmallAnswer.send(call, Map.of("topics", cluster.admin().trash().list().reversed().stream()
                .map(each -> Map.of("name", each.name(), "id", each.topicId().toString(),
                        "partitions", each.partitionCount(), "deletedMs", each.deletedMs(),
                        "keptUntilMs", each.keptUntilMs()))
                .toList()));
    }

    /// Undeletes or purges a topic. Its id is looked up among the deleted topics only, so that a stale page cannot
    /// purge a topic that is in use again.
    private void change(Call call, boolean isUndelete) throws IOException {
        String id = JsonBody.of(call.body()).text("id");
        var trash = cluster.admin().trash();
        DeletedTopic topic = trash.list().stream().filter(each -> each.topicId().toString().equals(id)).findFirst()
                .orElseThrow(() -> new Refusal(404, "this deleted topic is no longer kept"));
        call.audit().changes(isUndelete ? Activity.CREATE : Activity.DELETE, Resource.topic(topic.name()));
        if (isUndelete) trash.undelete(topic.name(), topic.topicId());
        else trash.purge(topic.name(), topic.topicId());
        topicsChanged.run();
        Optional<String> obstacle =
                isUndelete ? UndeletedTopic.obstacle(cluster.admin(), topic.name()) : Optional.empty();
        SmallAnswer.send(call, obstacle.map(note -> Map.of("note", note)).orElse(Map.of()));
    }
}
