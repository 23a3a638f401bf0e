package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.audit.Resource;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.MirrorStatus;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;

/// Shows mirrors, and pauses, resumes, promotes and fails them over.
final class MirrorApi {
    /// The maximum number of topics listed per mirror. Topics with problems or lag come first.
    private static final int TOPICS_MAX = 200;
    private static final Map<String, MirrorPhase> ACTIONS = Map.of(
            "pause", MirrorPhase.PAUSED, "resume", MirrorPhase.RUNNING, "promote", MirrorPhase.PROMOTING,
            "failover", MirrorPhase.CLOSING);

    private final CallerClients cluster;
    private final Views views;

    MirrorApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes) {
        routes.get("/api/mirrors", explained(call -> SmallAnswer.send(call, views.part(
                () -> Map.of("mirrors", MirrorStatus.all(cluster.admin()).stream().map(MirrorApi::json).toList())))))
                .post("/api/mirrors/change", explained(this::change));
    }

    private static Map<String, Object> json(MirrorStatus status) {
        MirrorDefinition mirror = status.definition();
        List<Map<String, Object>> topics = status.byTopic().stream()
                .sorted(Comparator.comparing((MirrorStatus.TopicSum each) -> each.reason().isEmpty())
                        .thenComparing(each -> -each.lagMs()))
                .limit(TOPICS_MAX).map(MirrorApi::json).toList();
        List<Map<String, String>> notes = status.notes().stream()
                .map(each -> Map.of("kind", each.kind().toString(), "text", each.text())).toList();
        return Map.of("name", mirror.name(), "source", mirror.sourceText(), "phase", mirror.phase().toString(),
                "topicCount", status.topics().size(), "topics", topics, "notes", notes);
    }

    private static Map<String, Object> json(MirrorStatus.TopicSum sum) {
        var row = new HashMap<String, Object>(Map.of(
                "topic", sum.topic(), "partitions", sum.partitions(), "state", sum.state(), "reason", sum.reason()));
        if (sum.lag() >= 0) row.put("lag", sum.lag());
        if (sum.lagMs() >= 0) row.put("lagMs", sum.lagMs());
        return row;
    }

    private void change(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        call.audit().about(new Resource("mirror", given.text("name")).with("action", given.text("action")));
        MirrorPhase wanted = ACTIONS.get(given.text("action"));
        if (wanted == null) throw new Refusal(400, "the action must be pause, resume, promote or failover");
        MirrorDefinition mirror = MirrorDefinition.all(MirrorStatus.settings(cluster.admin())).get(given.text("name"));
        if (mirror == null) throw new Refusal(404, "mirror " + given.text("name") + " does not exist");
        if (mirror.phase() != wanted) MirrorStatus.move(cluster.admin(), mirror, wanted);
        SmallAnswer.send(call, Map.of());
    }
}
