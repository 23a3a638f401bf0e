package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Routes;
import moldau.records.json.PlainJson;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.RegistryClient;

/// Subjects and their versions, for the page of schemas.
final class SubjectApi {
    private final CallerClients cluster;

    SubjectApi(CallerClients cluster) {
        this.cluster = cluster;
    }

    void answerOn(Routes routes) {
        routes.get("/api/subjects", explained(this::all)).get("/api/subject", explained(this::one));
    }

    private void all(Call call) throws IOException {
        List<Map<String, Object>> subjects = cluster.schemas().latest(false, each -> PlainJson.object(
                "name", each.subject(), "version", each.version(), "type", each.definition().type()));
        call.json(json -> PlainJson.write(json, Map.of("subjects", subjects)));
    }

    /// One version, and the one before it to compare with.
    private void one(Call call) throws IOException {
        RegistryClient registry = cluster.schemas();
        String name = call.query("name", "");
        SubjectVersion shown = registry.version(name, call.query("version", RegistryClient.LATEST));
        List<Integer> versions = registry.versions(name, false);
        int before = versions.indexOf(shown.version()) - 1;
        Map<String, Object> answer = PlainJson.object("versions", versions, "shown", shown.json(),
                "isDeleted", !versions.contains(shown.version()), "level", registry.level(name),
                "mode", registry.mode(name),
                "before", before < 0 ? null : registry.version(name, versions.get(before).toString()).json());
        call.json(json -> PlainJson.write(json, answer));
    }
}
