package moldau.registry.rest;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.records.format.ParsedSchema;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rule.Candidate;
import moldau.registry.rule.SchemaCache;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaStore;
import moldau.registry.store.Subjects;

/// One registry request in progress: its parsed path and query, the caller's permissions, and the snapshot of the
/// subjects that it uses.
final class RestCall {
    private static final String LATEST = "latest";

    final RestRequest request;
    final SubjectRights rights;
    /// The decoded segments of the path, without the prefixes `/apis/ccompat/VERSION` and `/contexts/NAME`.
    final List<String> path = new ArrayList<>();
    private final SchemaStore store;
    private final SchemaCache cache;
    private final Map<String, List<String>> query = new HashMap<>();
    /// The schema context that the path names, or the default context.
    private String context = SubjectNames.USUAL_CONTEXT;
    private Subjects subjects;
    private RuntimeException unread;

    RestCall(RestRequest request, SchemaStore store, SchemaCache cache, SubjectRights rights) {
        this.request = request;
        this.store = store;
        this.cache = cache;
        this.rights = rights;
        String[] halves = request.target().split("\\?", 2);
        // URLDecoder would turn a plus into a space, which is wrong in a path.
        for (String each : halves[0].split("/")) if (!each.isEmpty()) path.add(decoded(each.replace("+", "%2B")));
        for (String each : halves.length < 2 ? new String[0] : halves[1].split("&")) {
            String[] pair = each.split("=", 2);
            query.computeIfAbsent(decoded(pair[0]), _ -> new ArrayList<>())
                    .add(pair.length < 2 ? "" : decoded(pair[1]));
        }
        if (path.size() > 3 && path.subList(0, 2).equals(List.of("apis", "ccompat"))) path.subList(0, 3).clear();
        if (path.size() > 2 && path.getFirst().equals("contexts")) {
            context = contextNamed(path.get(1));
            path.subList(0, 2).clear();
        }
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /// Normalizes a context's name to `.name`. The input may lack the dot, and may be enclosed in colons.
    static String contextNamed(String name) {
        return "." + name.replace(":", "").replaceFirst("^\\.", "");
    }

    /// Returns the current subjects, or the last known ones if `_schemas` cannot be read.
    Subjects subjects() {
        if (subjects != null) return subjects;
        try {
            subjects = store.current();
        } catch (Refused | Unreachable e) {
            if (store.known() == Subjects.NONE) throw e;
            unread = e;
            subjects = store.known();
        }
        return subjects;
    }

    /// Why the subjects may be out of date; null if they are not.
    RuntimeException unread() {
        return unread;
    }

    <T> T change(Function<Subjects, Ruling<T>> decide) {
        return store.change(now -> {
            subjects = now;
            unread = null;
            return decide.apply(now);
        });
    }

    String query(String name, String otherwise) {
        return query.containsKey(name) ? query.get(name).getFirst() : otherwise;
    }

    /// All values of a parameter that may be repeated.
    List<String> queries(String name) {
        return query.getOrDefault(name, List.of());
    }

    String clusterId() {
        return store.clusterId();
    }

    boolean flag(String name) {
        return query(name, "").equalsIgnoreCase("true");
    }

    /// Applies the query parameters `offset` and `limit`.
    <T> List<T> page(Stream<T> all) {
        long limit = Long.parseLong(query("limit", "-1"));
        return all.skip(Math.max(0, Long.parseLong(query("offset", "0")))).limit(limit < 0 ? Long.MAX_VALUE : limit)
                .toList();
    }

    JsonFields body() {
        return JsonFields.read(request.body());
    }

    /// Qualifies a subject with the path's context, unless it names its own.
    String qualified(String subject) {
        return SubjectNames.in(context, subject);
    }

    /// Returns the qualified `subjectPrefix` of a listing. By default it matches all subjects of the path's context, or
    /// of all contexts if the path names none.
    String prefix() {
        String prefix = query("subjectPrefix", SubjectNames.ANY_CONTEXT);
        if (!prefix.startsWith(SubjectNames.ANY_CONTEXT)) return qualified(prefix);
        return context.equals(SubjectNames.USUAL_CONTEXT) ? prefix
                : qualified(prefix.substring(SubjectNames.ANY_CONTEXT.length()));
    }

    /// Resolves a name or an alias to its subject, and checks that the caller may read it.
    String subject(String name) {
        String subject = SubjectSettings.unaliased(subjects(), qualified(name));
        rights.checkRead(subjects(), subject);
        return subject;
    }

    /// As [#subject], for a request that brings a schema to register or to look up.
    String subjectOfSent(String name) {
        String subject = SubjectSettings.unaliased(subjects(), qualified(name));
        rights.checkUse(subjects(), subject);
        return subject;
    }

    /// @param number a version number, or `latest`
    SubjectVersion version(String subject, String number, boolean withDeleted) {
        boolean isLatest = isLatest(number);
        if (!isLatest && !(number.matches("\\d{1,10}") && Long.parseLong(number) > 0
                && Long.parseLong(number) <= Integer.MAX_VALUE)) {
            throw new RegistryError(RegistryError.INVALID_VERSION,
                    "the version must be a positive integer or " + LATEST + ", not '" + number + "'");
        }
        SubjectVersion latest = subjects().latest(subject, withDeleted);
        if (latest == null) throw RegistryError.noSubject(subject);
        SubjectVersion found = isLatest ? latest : subjects().version(subject, Integer.parseInt(number));
        if (found != null && (withDeleted || !found.isDeleted())) return found;
        throw new RegistryError(RegistryError.NO_VERSION, "subject '" + subject + "' has no version " + number);
    }

    static boolean isLatest(String version) {
        return version.equalsIgnoreCase(LATEST) || version.equals("-1");
    }

    /// Returns the versions with this schema id that the caller may read. The query's `subject` selects the context. If
    /// it names no context and lacks the id in the default one, other contexts are searched for that subject.
    List<SubjectVersion> withId(String text) {
        int id = text.matches("\\d{1,10}") && Long.parseLong(text) <= Integer.MAX_VALUE ? Integer.parseInt(text) : -1;
        String subject = qualified(query("subject", ""));
        List<SubjectVersion> found = subjects().withId(SubjectNames.context(subject), id);
        if (!subject.isEmpty() && !subject.startsWith(":.")
                && found.stream().noneMatch(each -> each.subject().equals(subject))) {
            found = subjects().contexts().stream().map(each -> subjects().withId(each, id))
                    .filter(all -> all.stream().anyMatch(each -> SubjectNames.bare(each.subject()).equals(subject)))
                    .findFirst().orElse(found);
        }
        return readable(found, text);
    }

    /// The versions that have a GUID and that the caller may read.
    List<SubjectVersion> withGuid(String text) {
        return readable(subjects().withGuid(SubjectVersion.guidOrNull(text)), text);
    }

    private List<SubjectVersion> readable(List<SubjectVersion> found, String name) {
        if (found.isEmpty()) throw new RegistryError(RegistryError.NO_SCHEMA, "schema " + name + " was not found");
        List<SubjectVersion> readable = rights.readable(subjects(), found, SubjectVersion::subject);
        if (readable.isEmpty()) throw SubjectRights.forbidden("read schema " + name, "read");
        return readable;
    }

    ParsedSchema parsed(SubjectVersion version) {
        return cache.parse(version.definition(), version.context(), subjects()::version);
    }

    Candidate candidate(String subject, SchemaDefinition sent, boolean normalize) {
        // The caller needs access to each reference, because whoever may read a schema may also read its references.
        for (SchemaDefinition.Use each : sent.references()) {
            rights.checkReference(subjects(), SubjectNames.in(SubjectNames.context(subject), each.subject()));
        }
        String client = String.valueOf(request.headers().apply("Confluent-Client-Version"));
        return new Candidate(subjects(), cache, subject, sent, normalize, client.startsWith("javascript/"));
    }

    /// Registers a schema. If it is already registered, this needs neither a leader of `_schemas` nor write permission.
    SubjectVersion register(String subject, SchemaDefinition sent, boolean normalize, int id, int version) {
        if (id == Candidate.NEXT && version == Candidate.NEXT) {
            SubjectVersion existing = existing(subject, sent, normalize);
            if (existing != null) return existing;
        }
        rights.checkRegister(subjects(), subject, sent, id != Candidate.NEXT);
        return change(now -> {
            Ruling<SubjectVersion> ruling = candidate(subject, sent, normalize).register(id, version);
            // The right to change an imported file depends on the subjects, which may have changed meanwhile.
            if (!ruling.records().isEmpty()) rights.checkRegister(now, subject, sent, id != Candidate.NEXT);
            return ruling;
        });
    }

    private SubjectVersion existing(String subject, SchemaDefinition sent, boolean normalize) {
        try {
            return candidate(subject, sent, normalize).existing(false);
        } catch (RegistryError e) {
            // The subjects are stale, so a reference that seems to be missing may exist.
            if (unread == null) throw e;
            return null;
        }
    }
}
