package moldau.registry.rest;

import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.records.format.ParsedSchema;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaLookup;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rule.SchemaCache;
import moldau.registry.rule.SubjectSettings;

/// What commands and the console ask of a registry, wherever it is. Methods block, and throw [RegistryError].
///
/// A `scope` is a subject, a context, or [SubjectNames#ALL].
public final class RegistryClient implements SchemaLookup {

    private final Registry registry;
    private final SchemaCache cache;
    /// Null if every lookup goes to the registry.
    private final RecentSchemas recent;

    public RegistryClient(Registry registry) {
        this(registry, new SchemaCache());
    }

    public RegistryClient(Registry registry, SchemaCache cache) {
        this(registry, cache, null);
    }

    private RegistryClient(Registry registry, SchemaCache cache, RecentSchemas recent) {
        this.cache = cache;
        this.registry = registry;
        this.recent = recent;
    }

    /// Returns a client for decoding records, whose requests do not grow with the number of their schemas. Its latest
    /// versions may be a few seconds old.
    public RegistryClient forDecoding() {
        return new RegistryClient(registry, cache, new RecentSchemas(this));
    }

    Registry registry() {
        return registry;
    }

    /// The registry's URL, with placeholders for its credentials; empty for the cluster's built-in registry.
    public Optional<String> shownUrl() {
        return switch (registry) {
            case RemoteRegistry remote -> Optional.of(remote.shownUrl());
            case ScreenedRegistry screened -> Optional.of(screened.remote().shownUrl());
            default -> Optional.empty();
        };
    }

    /// The latest version of each subject.
    public List<SubjectVersion> latest(boolean withDeleted) {
        return latest(withDeleted, Function.identity());
    }

    /// @param kept takes what is needed of each version, so that not all schemas are in memory at once
    public <T> List<T> latest(boolean withDeleted, Function<SubjectVersion, T> kept) {
        return ask("GET", "/schemas?latestOnly=true&subjectPrefix=" + encoded(SubjectNames.ANY_CONTEXT) + "&deleted="
                + withDeleted, null,
                answer -> list(answer, each -> kept.apply(SubjectVersion.of(JsonFields.of(each)))));
    }

    /// The names of all subjects in all contexts, those that are deleted too. Some registries list other contexts than
    /// the usual one only for the wildcard, and some take the wildcard for a prefix that no subject has.
    public List<String> subjects() {
        return Stream.of("&subjectPrefix=" + encoded(SubjectNames.ANY_CONTEXT), "")
                .map(prefix -> ask("GET", "/subjects?deleted=true" + prefix, null, it -> list(it, String::valueOf)))
                .flatMap(List::stream).distinct().toList();
    }

    public List<Integer> versions(String subject, boolean withDeleted) {
        return ask("GET", path(subject) + "/versions?deleted=" + withDeleted, null,
                answer -> list(answer, each -> ((BigDecimal) each).intValue()));
    }

    /// Returns the versions of a subject with their schemas, oldest first.
    public List<SubjectVersion> history(String subject, boolean withDeleted) {
        List<Integer> numbers = versions(subject, withDeleted);
        var found = new HashMap<Integer, SubjectVersion>();
        for (SubjectVersion each : listed(subject, withDeleted, "").orElse(List.of())) {
            if (each.subject().equals(subject)) found.put(each.version(), each);
        }
        found.putAll(ParallelReads.of(this, numbers.stream().filter(each -> !found.containsKey(each)).toList(),
                (client, number) -> client.version(subject, number.toString())));
        return numbers.stream().map(found::get).toList();
    }

    /// Returns one page of `/schemas`, unless the registry does not give it. The same can always be read in parts.
    ///
    /// @param range further parameters of the query
    Optional<List<SubjectVersion>> listed(String prefix, boolean withDeleted, String range) {
        String query = "?deleted=" + withDeleted + (prefix.isEmpty() ? "" : "&subjectPrefix=" + encoded(prefix));
        try {
            return Optional.of(ask("GET", "/schemas" + query + range, null,
                    answer -> list(answer, each -> SubjectVersion.of(JsonFields.of(each)))));
        } catch (RegistryError _) {
            return Optional.empty();
        }
    }

    @Override
    public SubjectVersion version(String subject, String version) {
        String target = path(subject) + "/versions/" + encoded(version) + "?deleted=" + !version.equals(LATEST);
        return find(it -> it.version(subject, version), found -> found.getFirst(),
                () -> ask("GET", target, null, answer -> SubjectVersion.of(JsonFields.of(answer))));
    }

    @Override
    public SchemaDefinition byId(int id, String subject) {
        return find(it -> it.withId(id, subject), found -> found.getFirst().definition(), () -> askById(id, subject));
    }

    private SchemaDefinition askById(int id, String subject) {
        try {
            return ask("GET", "/schemas/ids/" + id + (subject.isEmpty() ? "" : "?subject=" + encoded(subject)), null,
                    answer -> SchemaDefinition.of(JsonFields.of(answer)));
        } catch (RegistryError e) {
            // Retry without the subject, because other registries find the id only if that subject has it.
            if (e.status() != RegistryError.NO_PATH || subject.isEmpty()) throw e;
            return askById(id, "");
        }
    }

    @Override
    public SchemaDefinition byGuid(UUID guid) {
        return find(it -> it.withGuid(guid), found -> found.getFirst().definition(),
                () -> ask("GET", "/schemas/guids/" + guid, null, answer -> SchemaDefinition.of(JsonFields.of(answer))));
    }

    @Override
    public int idOf(UUID guid) {
        String target = "/schemas/guids/" + guid + "/ids";
        return find(it -> it.withGuid(guid), found -> found.getFirst().id(), () -> ask("GET", target, null,
                answer -> list(answer, each -> JsonFields.of(each).number("id")).stream().findFirst().orElse(0)));
    }

    @Override
    public List<String> subjectsWith(int id, String subject) {
        return find(it -> it.withId(id, subject),
                found -> found.stream().map(SubjectVersion::subject).distinct().toList(),
                () -> askSubjectsWith(id, subject));
    }

    private List<String> askSubjectsWith(int id, String subject) {
        try {
            String context = subject.isEmpty() ? "" : "&subject=" + encoded(subject);
            return ask("GET", "/schemas/ids/" + id + "/versions?deleted=true" + context, null,
                    answer -> list(answer, each -> JsonFields.of(each).text("subject"))).stream().distinct().toList();
        } catch (RegistryError e) {
            if (e.status() != RegistryError.NO_PATH || subject.isEmpty()) throw e;
            return askSubjectsWith(id, "");
        }
    }

    private <T> T find(Function<RecentSchemas, List<SubjectVersion>> known, Function<List<SubjectVersion>, T> result,
            Supplier<T> asked) {
        return recent == null ? asked.get() : recent.find(known, result, asked);
    }

    @Override
    public ParsedSchema parse(SchemaDefinition definition, String context) {
        return cache.parse(definition, context, (subject, number) -> version(subject, number.toString()));
    }

    /// @param more further fields of the request, such as the `id` of an import
    /// @return the schema's version, which may have existed before
    public SubjectVersion register(String subject, SchemaDefinition definition, boolean normalize,
            Map<String, Object> more) {
        Map<String, Object> body = definition.into(PlainJson.object());
        body.putAll(more);
        ask("POST", path(subject) + "/versions?normalize=" + normalize, body, JsonFields::of);
        return lookUp(subject, body, normalize);
    }

    /// The version under which a subject has this schema.
    public SubjectVersion lookUp(String subject, SchemaDefinition definition) {
        return lookUp(subject, definition.into(PlainJson.object()), false);
    }

    private SubjectVersion lookUp(String subject, Map<String, Object> body, boolean normalize) {
        return ask("POST", path(subject) + "?normalize=" + normalize, body,
                answer -> SubjectVersion.of(JsonFields.of(answer)));
    }

    /// Returns why a schema is incompatible with a subject, or an empty list if it is compatible.
    public List<String> conflicts(String subject, SchemaDefinition definition) {
        return ask("POST", "/compatibility" + path(subject) + "/versions?verbose=true",
                definition.into(PlainJson.object()), answer -> {
                    JsonFields verdict = JsonFields.of(answer);
                    if (verdict.flag("is_compatible")) return List.of();
                    List<String> messages = list(verdict.all().getOrDefault("messages", List.of()), String::valueOf);
                    return messages.isEmpty() ? List.of("the registry gave no reason") : messages;
                });
    }

    /// @param version null for all versions
    /// @return the deleted versions
    public List<Integer> delete(String subject, String version, boolean permanent) {
        return ask("DELETE", path(subject) + (version == null ? "" : "/versions/" + encoded(version)) + "?permanent="
                + permanent, null, answer -> list(version == null ? answer : List.of(answer),
                        each -> ((BigDecimal) each).intValue()));
    }

    /// Returns the effective compatibility level, which may be inherited.
    public String level(String scope) {
        return ask("GET", "/config" + below(scope) + "?defaultToGlobal=true", null,
                answer -> JsonFields.of(answer).text(SubjectSettings.LEVEL));
    }

    /// Whether this process reads and writes the cluster's topic of schemas itself.
    public boolean isLocal() {
        return registry.isLocal();
    }

    /// Returns the config of a scope, unless it only inherits one.
    public Optional<Map<String, Object>> config(String scope) {
        try {
            return Optional.of(ask("GET", "/config" + below(scope), null, answer -> JsonFields.of(answer).all()));
        } catch (RegistryError e) {
            if (e.status() == RegistryError.NO_PATH) return Optional.empty();
            throw e;
        }
    }

    /// @param level null to inherit the level of the enclosing scope
    public void setLevel(String scope, String level) {
        ask(level == null ? "DELETE" : "PUT", "/config" + below(scope),
                level == null ? null : Map.of(SubjectSettings.WANTED_LEVEL, level), answer -> answer);
    }

    /// Returns the effective mode, which may be inherited.
    public String mode(String scope) {
        return ask("GET", "/mode" + below(scope) + "?defaultToGlobal=true", null,
                answer -> JsonFields.of(answer).text("mode"));
    }

    /// @param mode null to inherit the mode of the enclosing scope
    public void setMode(String scope, String mode, boolean force) {
        ask(mode == null ? "DELETE" : "PUT", "/mode" + below(scope) + "?force=" + force,
                mode == null ? null : Map.of("mode", mode), answer -> answer);
    }

    private static String path(String subject) {
        if (subject.isEmpty()) throw new RegistryError(RegistryError.INVALID_SUBJECT, "the subject name is empty");
        return "/subjects" + below(subject);
    }

    private static String below(String scope) {
        return scope.isEmpty() ? "" : "/" + encoded(scope);
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static <T> List<T> list(Object answer, Function<Object, T> each) {
        return ((List<?>) answer).stream().map(each).toList();
    }

    /// @param body null for none
    <T> T ask(String method, String target, Object body, Function<Object, T> reading) {
        RestResponse response = registry.ask(new RestRequest(method, target, _ -> null,
                body == null ? "" : PlainJson.write(body)));
        try {
            if (response.status() == 200) return reading.apply(response.parsed());
            JsonFields error = JsonFields.read(response.body());
            throw new RegistryError(error.number("error_code"), error.text("message"));
        } catch (IllegalArgumentException | ClassCastException e) {
            boolean isDenied = response.status() == 401 || response.status() == 403;
            throw new RegistryError(isDenied ? RegistryError.NOT_LOGGED_IN : RegistryError.STORE_FAILED,
                    "the response (HTTP status " + response.status() + ") does not come from a schema registry");
        }
    }
}
