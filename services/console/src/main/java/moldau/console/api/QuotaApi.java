package moldau.console.api;

import static moldau.http.CallerClients.explained;
import static moldau.http.CallerClients.ifAllowed;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.engine.admin.AdminQuotas;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.records.json.PlainJson;
import moldau.wire.message.AlterClientQuotasRequest;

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
        var quotas = new ArrayList<Map<String, Object>>();
        cluster.quickAdmin().quotas().all().forEach((entity, values) -> {
            var limits = new HashMap<String, String>();
            values.forEach((key, value) -> limits.put(key, text(value)));
            quotas.add(Map.of("entity", entity, "limits", limits));
        });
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
        Map<String, String> entity = given.texts("entity");
        List<AlterClientQuotasRequest.Operation> changes = given.texts("set").entrySet().stream()
                .map(each -> operation(each.getKey(), each.getValue())).toList();
        if (changes.isEmpty()) throw new Refusal(400, "'set' must name at least one quota");
        cluster.admin().quotas().alter(entity, changes, given.flag("dry"));
        SmallAnswer.send(call, Map.of());
    }

    private static AlterClientQuotasRequest.Operation operation(String key, String limit) {
        if (limit == null) return AdminQuotas.change(key, null);
        if (!limit.matches("\\d{1,19}(\\.\\d{1,19})?")) {
            throw new Refusal(400, key + " must be a number above 0, not " + limit);
        }
        return AdminQuotas.change(key, Double.parseDouble(limit));
    }
}
