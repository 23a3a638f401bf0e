package moldau.console.api;

import static moldau.http.CallerClients.explained;
import static moldau.http.CallerClients.ifAllowed;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Routes;
import moldau.records.json.PlainJson;
import moldau.status.ClientCensus;
import moldau.status.ClientUsage;

/// The console's route that lists who writes and reads.
final class ClientApi {

    /// A page shows the busiest, and its filter finds the others.
    private static final int ROWS_MAX = 200;

    private final CallerClients cluster;
    private final Views views;

    ClientApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes) {
        routes.get("/api/clients", explained(call -> {
            Map<String, Object> answer = ifAllowed(() -> list(call));
            call.json(json -> PlainJson.write(json, answer));
        }));
    }

    private Map<String, Object> list(Call call) {
        var filter = new ClientCensus.Filter(call.query("topic", ""), "", call.query("nodes", "").equals("1"));
        ClientCensus census = ClientCensus.take(cluster.quickAdmin(), filter, views.outage()::isDown);
        String word = call.query("q", "").strip().toLowerCase(Locale.ROOT);
        List<ClientUsage> rows = census.rows().stream().filter(each -> word.isEmpty() || has(each, word)).toList();
        return Map.of("clients", rows.stream().limit(ROWS_MAX).map(ClientUsage::json).toList(), "count", rows.size(),
                "coverage", census.coverage(), "gaps", census.gaps());
    }

    private static boolean has(ClientUsage row, String word) {
        return Stream.of(row.topic(), row.activity(), row.software(), row.client().clientId(), row.client().user(),
                        row.client().host(), String.join(" ", row.remarks()))
                .anyMatch(each -> each != null && each.toLowerCase(Locale.ROOT).contains(word));
    }
}
