package moldau.registry.rule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.records.format.Comparison;
import moldau.records.format.Conflict;
import moldau.records.format.ParsedSchema;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.ReservedIds;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;

/// A schema that a request submits to a subject. This class looks it up, checks its compatibility, and assigns its id
/// and version.
public final class Candidate {
    /// For an id or a version: the registry chooses.
    public static final int NEXT = -1;

    /// The limit on the characters of all schemas together, because each node that serves the registry holds them in
    /// its heap.
    private static final long SIZE_MAX = 64 << 20;
    private static final int SUBJECT_CHARS_MAX = 1_000;
    private static final int REASONS_MAX = 20;
    private static final String RESERVED = "confluent:reserved";

    private final Subjects subjects;
    private final SchemaCache cache;
    private final String subject;
    private final String context;
    private final boolean normalize;
    /// Whether the request itself asks for normalization. A subject's config can turn it on without the sender knowing.
    private final boolean senderNormalizes;
    private final boolean isJavaScript;
    private final SchemaDefinition sent;
    /// Parsed lazily, because a serializer mostly sends exactly the stored text.
    private ParsedSchema parsed;

    /// @param normalize whether to normalize even if the subject's config does not ask for it
    public Candidate(Subjects subjects, SchemaCache cache, String subject, SchemaDefinition sent, boolean normalize) {
        this(subjects, cache, subject, sent, normalize, false);
    }

    /// @param isJavaScript whether Confluent's client for JavaScript sent it
    public Candidate(Subjects subjects, SchemaCache cache, String subject, SchemaDefinition sent, boolean normalize,
            boolean isJavaScript) {
        this.isJavaScript = isJavaScript;
        this.subjects = subjects;
        this.cache = cache;
        this.subject = subject;
        this.context = SubjectNames.context(subject);
        this.senderNormalizes = normalize;
        this.normalize = normalize || SubjectSettings.normalizes(subjects, subject);
        this.sent = new SchemaDefinition(sent.type().toUpperCase(Locale.ROOT), sent.text(),
                ordered(sent.references().stream().map(this::pinned).toList()), sent.metadata(), sent.ruleSet());
    }

    /// Resolves a reference to the latest version to that version's current number.
    private SchemaDefinition.Use pinned(SchemaDefinition.Use reference) {
        if (reference.version() != NEXT) return reference;
        SubjectVersion latest = subjects.latest(SubjectNames.in(context, reference.subject()), false);
        if (latest == null) throw SchemaCache.missing(reference);
        return new SchemaDefinition.Use(reference.name(), reference.subject(), latest.version());
    }

    private List<SchemaDefinition.Use> ordered(List<SchemaDefinition.Use> references) {
        return normalize ? references.stream().sorted(Comparator.comparing(SchemaDefinition.Use::name)).toList()
                : references;
    }

    private ParsedSchema parsed() {
        if (parsed != null) return parsed;
        parsed = cache.parseSent(sent, context, subjects::version);
        String meant = parsed.asMeantBySender(senderNormalizes, isJavaScript);
        if (meant != null) parsed = cache.parseSent(sent.withText(meant), context, subjects::version);
        return parsed;
    }

    /// The newest version of the subject that is this schema; null if none is.
    public SubjectVersion existing(boolean withDeleted) {
        // An equal text is not enough for a sender that normalizes, since it may number Protobuf messages differently.
        SubjectVersion sameText = subjects.withText(subject, sent.text(), withDeleted).stream()
                .filter(each -> isAlike(each.definition())).findFirst().orElse(null);
        if (sameText != null && !senderNormalizes) return sameText;
        // Compare parsed schemas, because another registry may have stored a version in different formatting.
        String identity = parsed().identity(normalize);
        if (sameText != null && hasIdentity(sameText, identity)) return sameText;
        for (SubjectVersion each : newestFirst(withDeleted, this::isAlike)) {
            if (hasIdentity(each, identity)) return each;
        }
        if (!mayHaveReferencesInside()) return null;
        return newestFirst(withDeleted, this::hasSameContract).stream()
                .filter(each -> hasIdentity(each, identity)).findFirst().orElse(null);
    }

    /// As [#existing], or else a version from which the sender's code may have been generated.
    public SubjectVersion lookUp(boolean withDeleted) {
        SubjectVersion existing = existing(withDeleted);
        if (existing != null) return existing;
        ParsedSchema asSent = cache.parseSent(sent, context, subjects::version);
        for (SubjectVersion each : newestFirst(withDeleted, this::hasSameContract)) {
            boolean mayBe = mayHaveReferencesInside()
                    || Set.copyOf(sent.references()).equals(Set.copyOf(each.definition().references()));
            ParsedSchema stored = mayBe ? parseOrNull(each) : null;
            if (stored != null && asSent.isSpellingOf(stored)) return each;
        }
        return null;
    }

    private List<SubjectVersion> newestFirst(boolean withDeleted, Predicate<SchemaDefinition> wanted) {
        return subjects.newestFirst(subject, withDeleted).filter(each -> wanted.test(each.definition())).toList();
    }

    /// A generated Avro class carries one schema with all referenced types in it.
    private boolean mayHaveReferencesInside() {
        return sent.references().isEmpty() && sent.type().equals(SchemaType.AVRO.name());
    }

    /// Whether the type, metadata, rules and references match. The text is not compared.
    private boolean isAlike(SchemaDefinition other) {
        return hasSameContract(other) && sent.references().equals(ordered(other.references()));
    }

    /// Whether the type, metadata and rules match. Metadata or rules that the request omits match any.
    private boolean hasSameContract(SchemaDefinition other) {
        return sent.type().equals(other.type())
                && (sent.metadata() == null || sent.metadata().equals(other.metadata()))
                && (sent.ruleSet() == null || sent.ruleSet().equals(other.ruleSet()));
    }

    /// A stored version that cannot be parsed has none, so that it does not block lookups of other versions.
    private boolean hasIdentity(SubjectVersion version, String identity) {
        try {
            return cache.hasIdentity(version, identity, normalize, subjects::version);
        } catch (RegistryError e) {
            return false;
        }
    }

    /// Returns null if a stored version cannot be parsed.
    private ParsedSchema parseOrNull(SubjectVersion version) {
        try {
            return parse(version);
        } catch (RegistryError e) {
            return null;
        }
    }

    private ParsedSchema parse(SubjectVersion version) {
        return version == subjects.latest(subject, false)
                ? cache.parse(version.definition(), context, subjects::version)
                : cache.parseInPassing(version, subjects::version);
    }

    /// Returns why this schema violates the subject's compatibility level, or an empty list if it is compatible.
    public List<String> conflicts() {
        return conflicts(predecessors());
    }

    /// Whether the subject's level refuses this schema only because stored values would get another meaning.
    public boolean onlyChangesValues() {
        CompatibilityLevel level = SubjectSettings.level(subjects, subject);
        if (level == CompatibilityLevel.NONE) return false;
        List<SubjectVersion> before = predecessors();
        List<Conflict> found =
                before.stream().flatMap(each -> newConflicts(each, before.getFirst(), level).stream()).toList();
        return !found.isEmpty() && found.stream().allMatch(Conflict::changesValues);
    }

    /// The versions with which the subject's level compares this schema, the latest first.
    private List<SubjectVersion> predecessors() {
        String group = SubjectSettings.config(subjects, subject).text(SubjectSettings.GROUP, null);
        return subjects.newestFirst(subject, false)
                .filter(each -> group == null
                        || Objects.equals(each.definition().property(group), inherited().property(group)))
                .limit(SubjectSettings.level(subjects, subject).isTransitive() ? Long.MAX_VALUE : 1).toList();
    }

    /// Like [#conflicts()], but checks against the given versions only.
    public List<String> conflicts(List<SubjectVersion> versions) {
        try {
            parsed().checkNew();
        } catch (IllegalArgumentException e) {
            throw SchemaCache.invalid(sent, e);
        }
        CompatibilityLevel level = SubjectSettings.level(subjects, subject);
        var reasons = new ArrayList<String>();
        if (SubjectSettings.validatesFields(subjects, subject)) reservedFields(reasons);
        if (level == CompatibilityLevel.NONE || !reasons.isEmpty()) return reasons.stream().limit(REASONS_MAX).toList();
        SubjectVersion latest = versions.stream().max(Comparator.comparing(SubjectVersion::version)).orElse(null);
        for (SubjectVersion each : versions) {
            List<Conflict> found = newConflicts(each, latest, level);
            found.stream().limit(REASONS_MAX).forEach(conflict -> reasons.add(conflict.text()));
            if (found.stream().anyMatch(Conflict::changesValues)) {
                reasons.add("to change what stored values mean, set the subject's level to NONE for this one version:"
                        + " moldau schema config " + subject + " --compatibility none");
            }
            if (!reasons.isEmpty()) break;
        }
        return reasons;
    }

    /// Metadata can reserve the names of fields, so that no later version gives them another meaning.
    private void reservedFields(List<String> into) {
        List<String> reserved = reserved(inherited());
        SubjectVersion latest = subjects.latest(subject, false);
        for (String each : latest == null ? List.<String>of() : reserved(latest.definition())) {
            if (!reserved.contains(each)) into.add("the field name '" + each + "' must stay in " + RESERVED);
        }
        for (String each : reserved) {
            if (parsed().hasField(each)) into.add("the field name '" + each + "' is reserved by " + RESERVED);
        }
    }

    private static List<String> reserved(SchemaDefinition definition) {
        return definition.property(RESERVED) instanceof String names
                ? Stream.of(names.split(",")).map(String::strip).filter(each -> !each.isEmpty()).toList() : List.of();
    }

    /// Leaves out the changes of values that the latest version has made already. No version could agree with both
    /// meanings, so a transitive level would refuse all for ever.
    private List<Conflict> newConflicts(SubjectVersion version, SubjectVersion latest, CompatibilityLevel level) {
        List<Conflict> found = conflicts(parsed(), version, level);
        if (version == latest || found.stream().noneMatch(Conflict::changesValues)) return found;
        ParsedSchema ofLatest = latest.definition().type().equals(sent.type()) ? parseOrNull(latest) : null;
        if (ofLatest == null) return found;
        Set<String> changed = conflicts(ofLatest, version, level).stream().filter(Conflict::changesValues)
                .map(Conflict::changedField).collect(Collectors.toSet());
        return found.stream().filter(each -> !changed.contains(each.changedField())).toList();
    }

    private List<Conflict> conflicts(ParsedSchema later, SubjectVersion version, CompatibilityLevel level) {
        String name = "version " + version.version();
        if (!version.definition().type().equals(sent.type())) {
            return List.of(Conflict.unreadable(name + " has the schema type " + version.definition().type()));
        }
        ParsedSchema old;
        try {
            old = parse(version);
        } catch (RegistryError e) {
            return List.of(Conflict.unreadable(name + " cannot be compared: " + e.getMessage()));
        }
        boolean isLenient = SubjectSettings.isLenient(subjects, subject);
        var found = new ArrayList<Conflict>();
        if (level.isBackward()) {
            later.conflicts(old, new Comparison(true, isLenient)).forEach(why -> found.add(
                    why.after("the new schema cannot read data written with " + name)));
        }
        if (level.isForward()) {
            old.conflicts(later, new Comparison(false, isLenient)).forEach(why -> found.add(
                    why.after(name + " cannot read data written with the new schema")));
        }
        return found;
    }

    /// Returns the submitted schema with the latest version's metadata and rules, where the request omits them.
    private SchemaDefinition inherited() {
        SubjectVersion latest = subjects.latest(subject, false);
        if (latest == null) return sent;
        return new SchemaDefinition(sent.type(), sent.text(), sent.references(),
                sent.metadata() == null ? latest.definition().metadata() : sent.metadata(),
                sent.ruleSet() == null ? latest.definition().ruleSet() : sent.ruleSet());
    }

    /// @param id [#NEXT], except in an import
    /// @param version [#NEXT], or the version number that the request demands
    /// @return the records to write, and the schema's version, which may have existed before
    public Ruling<SubjectVersion> register(int id, int version) {
        checkName(subject);
        SubjectVersion existing = existing(false);
        if (existing != null && (id == NEXT || id == existing.id())
                && (version == NEXT || version == existing.version())) {
            return new Ruling<>(List.of(), existing);
        }
        SubjectSettings.checkWritable(subjects, subject);
        boolean isImport = SubjectSettings.mode(subjects, subject) == RegistryMode.IMPORT;
        if (isImport == (id == NEXT)) {
            throw new RegistryError(RegistryError.NOT_PERMITTED, isImport
                    ? "'" + subject + "' is in IMPORT mode, so the request must include the schema id"
                    : "a schema id can be specified only in IMPORT mode");
        }
        long sizeMax = Math.min(SIZE_MAX, cache.schemaBytesMax());
        if (subjects.size() + sent.size() > sizeMax) {
            throw new RegistryError(RegistryError.TOO_LARGE, "the registry has reached its limit of " + (sizeMax >> 20)
                    + " MB of schemas: permanently delete some schemas"
                    + (sizeMax < SIZE_MAX ? ", or raise the heap" : ""));
        }
        SubjectVersion last = subjects.latest(subject, true);
        int next = last == null ? 1 : after(last.version());
        SubjectVersion made = isImport ? imported(id, version == NEXT ? next : version) : judged(version, next);
        var records = new ArrayList<SchemaRecord>();
        if (!subjects.contexts().contains(context)) records.add(SchemaRecord.context(context));
        records.add(SchemaRecord.of(made));
        return new Ruling<>(records, made);
    }

    private static void checkName(String subject) {
        if (SubjectNames.context(subject).equals(SubjectNames.GLOBAL_CONTEXT)) {
            throw new RegistryError(RegistryError.INVALID_SUBJECT,
                    "the context " + SubjectNames.GLOBAL_CONTEXT + " holds only a config and a mode, no schemas");
        }
        boolean isName = !SubjectNames.bare(subject).isEmpty() && subject.length() <= SUBJECT_CHARS_MAX
                && !subject.startsWith(SubjectNames.ANY_CONTEXT)
                && subject.codePoints().allMatch(Candidate::isPrintable)
                // A name that is not canonical would be read back from `_schemas` as another subject, and overwrite its
                // versions.
                && subject.equals(SubjectNames.in(SubjectNames.USUAL_CONTEXT, subject));
        if (isName) return;
        throw new RegistryError(RegistryError.INVALID_SUBJECT,
                "'" + Printable.of(subject) + "' is not a valid subject name: a name has 1 to " + SUBJECT_CHARS_MAX
                + " printable characters and at most one context");
    }

    /// Rejects control characters, and unpaired surrogates, which UTF-8 cannot encode.
    private static boolean isPrintable(int point) {
        return !Character.isISOControl(point) && Character.getType(point) != Character.SURROGATE;
    }

    private SubjectVersion judged(int version, int next) {
        if (version != NEXT && version != next) {
            throw new RegistryError(RegistryError.INVALID_SCHEMA, "the next version of '" + subject + "' is " + next
                    + ", not " + version);
        }
        for (SchemaDefinition.Use each : sent.references()) {
            SubjectVersion used = subjects.version(SubjectNames.in(context, each.subject()), each.version());
            if (used == null || used.isDeleted()) throw SchemaCache.missing(each);
        }
        List<String> conflicts = conflicts();
        if (!conflicts.isEmpty()) {
            throw new RegistryError(RegistryError.INCOMPATIBLE,
                    "the schema is incompatible with subject '" + subject + "' at compatibility level "
                    + SubjectSettings.level(subjects, subject) + ": " + String.join("; ", conflicts));
        }
        SchemaDefinition kept = inherited().withText(parsed().text(normalize));
        // Reuse the id if another version in this context, of any subject, has the same schema.
        int id = subjects.withDefinition(context, kept).map(SubjectVersion::id).findFirst()
                .orElseGet(() -> after(ReservedIds.highest(subjects, context)));
        return new SubjectVersion(subject, next, id, kept, false);
    }

    private static int after(int number) {
        if (number < Integer.MAX_VALUE) return number + 1;
        throw new RegistryError(RegistryError.NOT_PERMITTED,
                "an import has used the highest schema id or version: use another context");
    }

    private SubjectVersion imported(int id, int version) {
        SchemaDefinition kept = sent.withText(parsed().text(normalize));
        for (SubjectVersion other : subjects.withId(context, id)) {
            if (!isAlike(other.definition()) || !hasIdentity(other, parsed().identity(normalize))) {
                throw new RegistryError(RegistryError.NOT_PERMITTED, "the id " + id + " belongs to another schema");
            }
            kept = other.definition();
        }
        SubjectVersion there = subjects.version(subject, version);
        if (there != null && there.id() != id) {
            throw new RegistryError(RegistryError.OTHER_ID,
                    "version " + version + " of '" + subject + "' already has the id " + there.id());
        }
        return new SubjectVersion(subject, version, id, kept, false);
    }
}
