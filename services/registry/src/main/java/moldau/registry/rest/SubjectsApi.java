package moldau.registry.rest;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rule.Candidate;
import moldau.registry.rule.Deletions;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.SchemaRecord;

/// Of Confluent's API: `/subjects`, `/schemas` and `/compatibility`.
final class SubjectsApi {
    private static final String DELETED = "deleted";
    private static final String NORMALIZE = "normalize";
    private static final String PERMANENT = "permanent";

    private SubjectsApi() {}

    static void answerOn(RestRoutes routes) {
        routes.on("GET subjects", SubjectsApi::names)
                .on("POST subjects/*", SubjectsApi::lookUp)
                .on("DELETE subjects/*", SubjectsApi::deleteSubject)
                .on("GET subjects/*/versions", SubjectsApi::versions)
                .on("POST subjects/*/versions", SubjectsApi::register)
                .on("GET subjects/*/versions/*", call -> json(call, version(call)))
                .on("DELETE subjects/*/versions/*", SubjectsApi::deleteVersion)
                .on("GET subjects/*/versions/*/schema", call -> RestResponse.text(text(call, version(call))))
                .on("GET subjects/*/versions/*/referencedby", SubjectsApi::referringIds)
                .on("GET subjects/*/metadata", SubjectsApi::withMetadata)
                .on("GET schemas/guids/*", call -> found(call, call.withGuid(call.path.get(2)).getFirst()))
                .on("GET schemas/guids/*/ids", call -> call.page(call.withGuid(call.path.get(2)).stream()
                        .map(each -> PlainJson.object("context", each.context(), "id", each.id())).distinct()))
                .on("GET schemas", SubjectsApi::schemas)
                .on("GET schemas/types", _ -> List.of(SchemaType.values()))
                .on("GET schemas/ids/*", call -> found(call, withId(call).getFirst()))
                .on("GET schemas/ids/*/schema", call -> RestResponse.text(text(call, withId(call).getFirst())))
                .on("GET schemas/ids/*/subjects", call -> call.page(listed(call, withId(call).stream())
                        .map(SubjectVersion::subject).distinct()))
                .on("GET schemas/ids/*/versions", call -> call.page(listed(call, withId(call).stream())
                        .map(each -> PlainJson.object("subject", each.subject(), "version", each.version()))))
                .on("POST compatibility/subjects/*/versions", SubjectsApi::compatibility)
                .on("POST compatibility/subjects/*/versions/*", SubjectsApi::compatibility);
    }

    private static Stream<SubjectVersion> listed(RestCall call, Stream<SubjectVersion> all) {
        return all.filter(each -> call.flag("deletedOnly") ? each.isDeleted() : call.flag(DELETED)
                || !each.isDeleted());
    }

    private static List<String> readableNames(RestCall call) {
        String prefix = call.prefix();
        List<String> names = call.subjects().names(call.flag(DELETED) || call.flag("deletedOnly")).stream()
                .filter(each -> SubjectNames.hasPrefix(each, prefix)).toList();
        return call.rights.readable(call.subjects(), names, Objects::toString);
    }

    private static Object names(RestCall call) {
        return call.page(readableNames(call).stream()
                .filter(each -> !call.flag("deletedOnly") || call.subjects().latest(each, false) == null));
    }

    private static Object schemas(RestCall call) {
        List<SubjectVersion> page = call.page(readableNames(call).stream().flatMap(subject -> {
            List<SubjectVersion> versions = call.subjects().versions(subject, call.flag(DELETED));
            return versions.stream().skip(call.flag("latestOnly") ? Math.max(0, versions.size() - 1) : 0);
        }));
        Map<String, List<String>> aliases = call.flag("aliases") ? SubjectSettings.aliases(call.subjects()) : Map.of();
        return RestResponse.lazily(page, each -> {
            Map<String, Object> json = json(each, textOrStored(call, each));
            if (aliases.containsKey(each.subject())) json.put("aliases", aliases.get(each.subject()));
            return json;
        });
    }

    /// Returns the formatted text, or the stored text if the schema cannot be parsed. The response is already being
    /// streamed, so it can no longer become an error.
    private static String textOrStored(RestCall call, SubjectVersion version) {
        try {
            return text(call, version);
        } catch (RegistryError e) {
            return version.definition().text();
        }
    }

    /// The newest version whose metadata has all the properties that the query names.
    private static Object withMetadata(RestCall call) {
        String subject = call.subject(call.path.get(1));
        List<String> keys = call.queries("key");
        List<String> values = call.queries("value");
        if (keys.size() != values.size()) throw new IllegalArgumentException("the query needs one value for each key");
        if (call.subjects().latest(subject, call.flag(DELETED)) == null) throw RegistryError.noSubject(subject);
        for (SubjectVersion each : call.subjects().versions(subject, call.flag(DELETED)).reversed()) {
            if (IntStream.range(0, keys.size())
                    .allMatch(i -> values.get(i).equals(each.definition().property(keys.get(i))))) {
                return json(call, each);
            }
        }
        throw new RegistryError(RegistryError.NO_SCHEMA, "no version of subject '" + subject + "' has that metadata");
    }

    private static Object versions(RestCall call) {
        String subject = call.subject(call.path.get(1));
        List<Integer> numbers = listed(call, call.subjects().versions(subject, true).stream())
                .map(SubjectVersion::version).toList();
        if (numbers.isEmpty()) throw RegistryError.noSubject(subject);
        return call.page(numbers.stream());
    }

    private static SubjectVersion version(RestCall call) {
        return call.version(call.subject(call.path.get(1)), call.path.get(3), call.flag(DELETED));
    }

    private static List<SubjectVersion> withId(RestCall call) {
        return call.withId(call.path.get(2));
    }

    private static Object found(RestCall call, SubjectVersion found) {
        // Qualify the references, because a client that has only an id may not know their context.
        List<SchemaDefinition.Use> references = found.definition().references().stream()
                .map(each -> each.subject().startsWith(":.") ? each : new SchemaDefinition.Use(each.name(),
                        SubjectNames.in(found.context(), each.subject()), each.version())).toList();
        Map<String, Object> json = found.definition().withText(text(call, found)).withReferences(references)
                .into(PlainJson.object());
        json.put("guid", found.guid());
        if (call.flag("fetchMaxId")) json.put("maxId", call.subjects().highestIds().get(found.context()));
        return json;
    }

    private static Map<String, Object> json(RestCall call, SubjectVersion version) {
        return json(version, text(call, version));
    }

    static Map<String, Object> json(SubjectVersion version, String text) {
        Map<String, Object> json = version.json();
        json.putAll(PlainJson.object("schema", text, "guid", version.guid(),
                "ts", version.timestampMs() == SchemaRecord.UNTIMED ? null : version.timestampMs(),
                DELETED, version.isDeleted()));
        return json;
    }

    private static String text(RestCall call, SubjectVersion version) {
        String format = call.query("format", "");
        String formatted = format.isEmpty() ? null : call.parsed(version).formatted(format);
        return formatted == null ? version.definition().text() : formatted;
    }

    private static Object referringIds(RestCall call) {
        SubjectVersion used = call.version(call.subject(call.path.get(1)), call.path.get(3), true);
        return call.page(call.subjects().referringTo(used.subject())
                .filter(each -> !each.isDeleted() && each.refersTo(used)).map(SubjectVersion::id).distinct().sorted());
    }

    private static SchemaDefinition sent(JsonFields body) {
        try {
            return SchemaDefinition.of(body);
        } catch (IllegalArgumentException e) {
            throw new RegistryError(RegistryError.INVALID_SCHEMA, e.getMessage() + ": expected a body such as"
                    + " {\"schemaType\": \"AVRO\", \"schema\": \"the schema as one string\"}");
        }
    }

    private static Object register(RestCall call) {
        JsonFields body = call.body();
        SubjectVersion version = call.register(call.subjectOfSent(call.path.get(1)), sent(body), call.flag(NORMALIZE),
                chosen(body, "id"), chosen(body, "version"));
        call.rights.hasShown(version.subject());
        return PlainJson.object("id", version.id(), "version", version.version(), "guid", version.guid());
    }

    /// Clients send -1 or 0 for what they leave to the registry.
    private static int chosen(JsonFields body, String name) {
        return body.number(name, 0) > 0 ? body.number(name) : Candidate.NEXT;
    }

    private static Object lookUp(RestCall call) {
        String subject = call.subjectOfSent(call.path.get(1));
        if (call.subjects().latest(subject, call.flag(DELETED)) == null) throw RegistryError.noSubject(subject);
        SubjectVersion found = call.candidate(subject, sent(call.body()), call.flag(NORMALIZE))
                .lookUp(call.flag(DELETED));
        if (found == null) throw new RegistryError(RegistryError.NO_SCHEMA,
                "the schema was not found in subject '" + subject + "'");
        call.rights.hasShown(subject);
        return json(call, found);
    }

    /// Checks a schema's compatibility. A subject without versions accepts any schema, unless the path names a version
    /// number.
    private static Object compatibility(RestCall call) {
        String subject = call.subject(call.path.get(2));
        Candidate candidate = call.candidate(subject, sent(call.body()), call.flag(NORMALIZE));
        boolean withAll = call.path.size() == 4
                || RestCall.isLatest(call.path.get(4)) && call.subjects().latest(subject, false) == null;
        List<String> conflicts = withAll ? candidate.conflicts()
                : candidate.conflicts(List.of(call.version(subject, call.path.get(4), false)));
        return PlainJson.object("is_compatible", conflicts.isEmpty(), "messages",
                call.flag("verbose") ? conflicts : null);
    }

    private static Object deleteSubject(RestCall call) {
        String subject = call.subject(call.path.get(1));
        call.rights.checkManage(subject);
        return call.change(now -> Deletions.subject(now, subject, call.flag(PERMANENT)));
    }

    private static Object deleteVersion(RestCall call) {
        String subject = call.subject(call.path.get(1));
        call.rights.checkManage(subject);
        String number = call.path.get(3);
        boolean permanent = call.flag(PERMANENT);
        return call.change(now -> Deletions.version(now,
                call.version(subject, number, permanent || !RestCall.isLatest(number)), permanent));
    }
}
