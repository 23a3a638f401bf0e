package moldau.console.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.RegistryClient;

/// Registers a schema's new version. The request has the subject's `name`, and the fields of the registry's own API.
/// With `"dry": true`, the response only says whether the schema is compatible.
final class SchemaVersionApi {
    private final CallerClients cluster;
    private final NodeMemory memory;

    SchemaVersionApi(CallerClients cluster, NodeMemory memory) {
        this.cluster = cluster;
        this.memory = memory;
    }

    void answerOn(Routes routes) {
        routes.post("/api/subject", explained(this::register));
    }

    private void register(Call call) throws IOException {
        JsonFields fields = JsonFields.read(new String(call.body(), UTF_8));
        var given = new JsonBody(fields.all());
        String subject = given.text("name");
        SchemaDefinition schema = SchemaDefinition.of(fields);
        if (given.flag("dry")) {
            call.audit().changesNothing();
            SmallAnswer.send(call, verdict(subject, schema));
            return;
        }
        admit(call, new Resource("subject", subject));
        SubjectVersion made = cluster.schemas().register(subject, schema, false, Map.of());
        SmallAnswer.send(call, Map.of("version", made.version(), "id", made.id()));
    }

    /// The built-in registry checks the caller's ACLs and audits its changes. Another one sees only the node's login.
    private void admit(Call call, Resource subject) {
        if (cluster.schemas().shownUrl().isEmpty()) {
            call.audit().attempts(Activity.CREATE, subject);
            return;
        }
        call.audit().changes(Activity.CREATE, subject);
        if (memory.isOfNode() && cluster.isRestricted()) {
            throw new Refusal(403, "You need the Alter permission on the cluster to write to an external registry.");
        }
    }

    private Map<String, Object> verdict(String subject, SchemaDefinition schema) {
        RegistryClient registry = cluster.schemas();
        List<String> conflicts = unlessMissing(() -> registry.conflicts(subject, schema), List.of());
        return PlainJson.object("level", registry.level(subject), "conflicts", conflicts,
                "versions", unlessMissing(() -> registry.versions(subject, false).size(), 0),
                "sameAs", unlessMissing(() -> registry.lookUp(subject, schema).version(), null));
    }

    private static <T> T unlessMissing(Supplier<T> question, T otherwise) {
        try {
            return question.get();
        } catch (RegistryError e) {
            if (e.code() == RegistryError.NO_SUBJECT || e.code() == RegistryError.NO_SCHEMA) return otherwise;
            throw e;
        }
    }
}
