package moldau.registry.rest;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rule.Candidate;

/// As much of Apicurio's own APIs, 2 and 3, as its serializers ask for. An artifact of the default group is the subject
/// of its name, one of another group the subject `group:artifact`; global id and content id are both the schema's id.
final class ApicurioApi {
    private static final String DEFAULT_GROUP = "default";
    private static final String TYPE_HEADER = "X-Registry-ArtifactType";
    private static final String CANONICAL = "canonical";

    private ApicurioApi() {}

    static boolean isFor(RestRequest request) {
        return request.target().startsWith("/apis/registry/");
    }

    static void answerOn(RestRoutes routes) {
        String artifacts = " apis/registry/*/groups/*/artifacts";
        routes.on("POST apis/registry/v2/groups/*/artifacts", ApicurioApi::createBy2)
                .on("POST apis/registry/v3/groups/*/artifacts", ApicurioApi::createBy3)
                .on("POST apis/registry/v3/search/versions", ApicurioApi::search)
                .on("POST" + artifacts + "/*/meta", ApicurioApi::lookUp)
                .on("GET" + artifacts + "/*", call -> content(call, version(call)))
                .on("GET" + artifacts + "/*/meta", call -> meta(call, version(call)))
                .on("GET" + artifacts + "/*/versions/*",
                        call -> is2(call) ? content(call, version(call)) : meta(call, version(call)))
                .on("GET" + artifacts + "/*/versions/*/meta", call -> meta(call, version(call)))
                .on("GET" + artifacts + "/*/versions/*/content", call -> content(call, version(call)))
                .on("GET" + artifacts + "/*/versions/*/references", call -> references(version(call)));
        for (String kind : List.of("globalIds", "contentIds")) {
            routes.on("GET apis/registry/*/ids/" + kind + "/*", call -> content(call, withId(call)))
                    .on("GET apis/registry/*/ids/" + kind + "/*/references", call -> references(withId(call)));
        }
    }

    /// Returns an error response with the fields of both Apicurio v2 and v3. Their clients distinguish errors by
    /// `name`.
    static RestResponse refusal(RegistryError error) {
        String name = switch (error.code()) {
            case RegistryError.NO_SUBJECT, RegistryError.NO_SCHEMA -> "ArtifactNotFoundException";
            case RegistryError.NO_VERSION -> "VersionNotFoundException";
            case RegistryError.INCOMPATIBLE, RegistryError.INVALID_SCHEMA -> "RuleViolationException";
            default -> "RegistryException";
        };
        int status = error.status() == 422 ? 400 : error.status();
        return new RestResponse(status, RestResponse.JSON, Map.of(), PlainJson.write(PlainJson.object("name", name,
                "error_code", status, "status", status, "message", error.getMessage(), "title", error.getMessage(),
                "detail", error.getMessage())));
    }

    private static boolean is2(RestCall call) {
        return call.path.get(2).equals("v2");
    }

    private static String subject(String group, String artifact) {
        return group.isEmpty() || group.equals(DEFAULT_GROUP) ? artifact : group + ":" + artifact;
    }

    /// Returns a subject's Apicurio group, or null for the default group.
    private static String group(String subject) {
        return subject.indexOf(':') > 0 ? subject.substring(0, subject.indexOf(':')) : null;
    }

    private static String artifact(String subject) {
        return group(subject) == null ? subject : subject.substring(subject.indexOf(':') + 1);
    }

    private static String subjectOfPath(RestCall call) {
        return call.subject(subject(call.path.get(4), call.path.get(6)));
    }

    private static SubjectVersion version(RestCall call) {
        String number = call.path.size() > 8 ? call.path.get(8).replace("branch=", "") : "latest";
        return call.version(subjectOfPath(call), number, false);
    }

    private static SubjectVersion withId(RestCall call) {
        return call.withId(call.path.get(5)).getFirst();
    }

    private static RestResponse content(RestCall call, SubjectVersion version) {
        boolean isWhole = call.flag("dereference") || call.query("references", "").equals("DEREFERENCE");
        String whole = isWhole ? call.parsed(version).formatted("resolved") : null;
        String type = version.definition().type();
        return new RestResponse(200, type.equals(SchemaType.PROTOBUF.name()) ? "application/x-protobuf"
                : RestResponse.JSON, Map.of(TYPE_HEADER, type), whole == null ? version.definition().text() : whole);
    }

    private static Map<String, Object> meta(RestCall call, SubjectVersion version) {
        Map<String, Object> meta = PlainJson.object("groupId", group(version.subject()),
                is2(call) ? "id" : "artifactId", artifact(version.subject()),
                is2(call) ? "type" : "artifactType", version.definition().type(),
                "version", Integer.toString(version.version()), "globalId", version.id(), "contentId", version.id(),
                "state", "ENABLED");
        if (is2(call)) meta.put("references", references(version));
        return meta;
    }

    private static List<Map<String, Object>> references(SubjectVersion version) {
        return version.definition().references().stream().map(each -> {
            String subject = SubjectNames.in(version.context(), each.subject());
            return PlainJson.object("groupId", group(subject), "artifactId", artifact(subject),
                    "version", Integer.toString(each.version()), "name", each.name());
        }).toList();
    }

    /// @param content has `content` and maybe `references`
    private static SchemaDefinition definition(String type, JsonFields content) {
        List<SchemaDefinition.Use> references = content.objects("references").stream()
                .map(each -> new SchemaDefinition.Use(each.text("name"),
                        subject(each.text("groupId", ""), each.text("artifactId")),
                        each.number("version", Candidate.NEXT))).toList();
        return new SchemaDefinition(type, content.text("content"), references, null, null);
    }

    /// The body is the schema itself, unless its media type says that references come along.
    ///
    /// @param type null for that of the subject
    private static SchemaDefinition sent(RestCall call, String subject, String type) {
        SubjectVersion latest = call.subjects().latest(subject, false);
        String known = latest == null ? SchemaType.AVRO.name() : latest.definition().type();
        boolean isWrapped = String.valueOf(call.request.headers().apply("Content-Type")).contains(".extended+json");
        return definition(Objects.requireNonNullElse(type, known),
                isWrapped ? call.body() : new JsonFields(Map.of("content", call.request.body())));
    }

    private static Object createBy2(RestCall call) {
        String artifact = call.request.headers().apply("X-Registry-ArtifactId");
        if (artifact == null) throw new IllegalArgumentException("the header X-Registry-ArtifactId is missing");
        String subject = call.subject(subject(call.path.get(4), artifact));
        return meta(call, create(call, subject, sent(call, subject, call.request.headers().apply(TYPE_HEADER))));
    }

    private static Object createBy3(RestCall call) {
        JsonFields body = call.body();
        String subject = call.subject(subject(call.path.get(4), body.text("artifactId")));
        SubjectVersion made = create(call, subject, definition(body.text("artifactType", SchemaType.AVRO.name()),
                body.object("firstVersion").object("content")));
        return Map.of("artifact", meta(call, made), "version", meta(call, made));
    }

    private static SubjectVersion create(RestCall call, String subject, SchemaDefinition sent) {
        SubjectVersion latest = call.subjects().latest(subject, false);
        String ifExists = call.query("ifExists", "FAIL");
        if (latest != null && ifExists.equals("RETURN")) return latest;
        if (latest != null && ifExists.equals("FAIL")) {
            throw new RegistryError(RegistryError.INCOMPATIBLE,
                    "'" + subject + "' already exists, and ifExists is FAIL");
        }
        return call.register(subject, sent, call.flag(CANONICAL), Candidate.NEXT, Candidate.NEXT);
    }

    private static Object lookUp(RestCall call) {
        String subject = subjectOfPath(call);
        SubjectVersion found = find(call, subject, null);
        if (found == null) throw new RegistryError(RegistryError.NO_SCHEMA,
                "the schema was not found in subject '" + subject + "'");
        return meta(call, found);
    }

    private static Object search(RestCall call) {
        String subject = call.subject(subject(call.query("groupId", ""), call.query("artifactId", "")));
        SubjectVersion found = find(call, subject, call.query("artifactType", null));
        return Map.of("count", found == null ? 0 : 1, "versions",
                found == null ? List.of() : List.of(meta(call, found)));
    }

    /// Finds the version that equals the schema in the request. A lookup may omit the references, so those of each
    /// version are tried.
    private static SubjectVersion find(RestCall call, String subject, String type) {
        SchemaDefinition sent = sent(call, subject, type);
        List<List<SchemaDefinition.Use>> tried = !sent.references().isEmpty() ? List.of(sent.references())
                : call.subjects().versions(subject, false).reversed().stream()
                        .map(each -> each.definition().references()).distinct().toList();
        for (List<SchemaDefinition.Use> each : tried) {
            try {
                SubjectVersion found = call.candidate(subject, sent.withReferences(each), call.flag(CANONICAL))
                        .lookUp(false);
                if (found != null) return found;
            } catch (RegistryError e) {
                if (e.code() != RegistryError.INVALID_SCHEMA || each == tried.getLast()) throw e;
            }
        }
        return null;
    }
}
