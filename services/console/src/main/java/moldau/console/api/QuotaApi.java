package moldau.console.api;

import static moldau.http.CallerClients.explained;
import static moldau.http.CallerClients.ifAllowed;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Refused;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.registry.json.PlainJson;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;

/// Quotas of users, client ids and IP addresses. An entity is an object such as `{"user": "ann", "client-id": null}`,
/// in which null names the default. Limits are texts, under Kafka's names.
final class QuotaApi {
    private final CallerClients cluster;

    QuotaApi(CallerClients cluster) {
        this.cluster = cluster;
    }

    void answerOn(Routes routes) {
        routes.get("/api/quotas", explained(call -> {
            Map<String, Object> answer = ifAllowed(this::describe);
            call.json(json -> PlainJson.write(json, answer));
        })).post("/api/quotas", explained(this::change));
    }

    private Map<String, Object> describe() {
        var answer = cluster.quickAdmin().links()
                .askAny(new DescribeClientQuotasRequest(List.of(), false), DescribeClientQuotasResponse.class);
        Refused.check(answer.errorCode(), "quotas", answer.errorMessage());
        var quotas = new ArrayList<Map<String, Object>>();
        for (DescribeClientQuotasResponse.Entry each : answer.entries()) {
            var entity = new HashMap<String, String>();
            each.entity().forEach(it -> entity.put(it.entityType(), it.entityName()));
            var limits = new HashMap<String, String>();
            each.values().forEach(it -> limits.put(it.key(), text(it.value())));
            quotas.add(Map.of("entity", entity, "limits", limits));
        }
        return Map.of("quotas", quotas);
    }

    private static String text(double limit) {
        return Double.isFinite(limit) ? BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString()
                : Double.toString(limit);
    }

    /// `{"entity": {...}, "set": {"producer_byte_rate": "1000000"}, "dry": true}`. A limit of null is removed.
    private void change(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        List<AlterClientQuotasRequest.Entity> entity = given.texts("entity").entrySet().stream()
                .map(each -> new AlterClientQuotasRequest.Entity(each.getKey(), each.getValue())).toList();
        List<AlterClientQuotasRequest.Operation> changes = given.texts("set").entrySet().stream()
                .map(each -> operation(each.getKey(), each.getValue())).toList();
        if (changes.isEmpty()) throw new Refusal(400, "'set' must name at least one quota");
        var request = new AlterClientQuotasRequest(
                List.of(new AlterClientQuotasRequest.Entry(entity, changes)), given.flag("dry"));
        for (var each : cluster.admin().links().askAny(request, AlterClientQuotasResponse.class).entries()) {
            Refused.check(each.errorCode(), "quotas", each.errorMessage());
        }
        SmallAnswer.send(call, Map.of());
    }

    private static AlterClientQuotasRequest.Operation operation(String key, String limit) {
        if (limit == null) return new AlterClientQuotasRequest.Operation(key, 0, true);
        if (!limit.matches("\\d{1,19}(\\.\\d{1,19})?")) {
            throw new Refusal(400, key + " must be a number above 0, not " + limit);
        }
        return new AlterClientQuotasRequest.Operation(key, Double.parseDouble(limit), false);
    }
}
