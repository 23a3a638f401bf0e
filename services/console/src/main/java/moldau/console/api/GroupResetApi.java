package moldau.console.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminGroups;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.records.json.PlainJson;
import moldau.status.OffsetPlan;
import moldau.status.OffsetPlan.Target;
import moldau.status.ResetScope;
import moldau.wire.Errors;

/// Previews and resets a group's offsets. The request has these fields:
///
/// ```text
///   to                 start, end, time (with `at` in ms), by (with `by`) or offset (with `offset`)
///   topic, partition   limit the reset; optional
///   dry                true for a preview
///   seen               from the preview's response; the reset is then refused if the group has committed since
/// ```
final class GroupResetApi {
    private final CallerClients cluster;
    private final Views views;

    GroupResetApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes) {
        routes.post("/api/groups/{group}/reset", explained(this::reset));
    }

    private void reset(Call call) throws IOException {
        String name = call.part("group");
        JsonBody given = JsonBody.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        Target target = target(given);
        OffsetPlan plan = OffsetPlan.of(cluster.admin(), name);
        Set<TopicPartition> partitions = scope(given).partitions(cluster.admin(), plan.partitions(target), target);
        if (partitions.isEmpty()) throw new Refusal(409, "group " + name + " has no committed offsets");
        plan.move(partitions, target);
        String mark = UUID.nameUUIDFromBytes(plan.current().toString().getBytes(UTF_8)).toString();
        if (given.flag("dry")) {
            SmallAnswer.send(call, Map.of("partitions", rows(plan), "seen", mark, "isShared", plan.isShared(),
                    "members", members(name)));
            return;
        }
        if (!given.text("seen", mark).equals(mark)) {
            throw new Refusal(409, "The group's offsets have changed since the preview. Review the new one.");
        }
        plan.apply();
        views.forget();
        SmallAnswer.send(call, Map.of("partitions", rows(plan)));
    }

    private static ResetScope scope(JsonBody given) {
        return new ResetScope(given.fields().containsKey("topic") ? List.of(given.text("topic")) : List.of(),
                given.fields().containsKey("partition") ? List.of(given.count("partition")) : List.of());
    }

    private static Target target(JsonBody given) {
        return switch (given.text("to")) {
            case "start" -> Target.EARLIEST;
            case "end" -> Target.LATEST;
            case "time" -> new Target.Time(notNegative(given, "at", "a time in ms since 1970"));
            case "offset" -> new Target.Offset(notNegative(given, "offset", "0 or more"));
            case "by" -> new Target.Shift(given.number("by", 0));
            default -> throw new Refusal(400, "'to' must be start, end, time, offset or by");
        };
    }

    private static long notNegative(JsonBody given, String field, String expected) {
        long number = given.number(field, -1);
        if (number < 0) throw new Refusal(400, "'" + field + "' must be " + expected);
        return number;
    }

    /// A partition without a committed offset has no `now`.
    private static List<Map<String, Object>> rows(OffsetPlan plan) {
        return plan.planned().entrySet().stream().map(each -> PlainJson.object(
                "topic", each.getKey().topic(), "partition", each.getKey().partition(),
                "now", plan.current().get(each.getKey()) instanceof Long now ? now.toString() : null,
                "then", each.getValue().toString())).toList();
    }

    private int members(String name) {
        AdminGroups groups = cluster.admin().groups();
        var queue = groups.findShare(name);
        try {
            return queue != null ? queue.members().size() : groups.describe(name).members().size();
        } catch (Refused e) {
            if (e.code() == Errors.GROUP_ID_NOT_FOUND) return 0;
            throw e;
        }
    }
}
