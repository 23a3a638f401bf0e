package moldau.registry.rest;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;

/// All versions of a registry that its user may read, the softly deleted ones too, and the settings of its subjects.
///
/// Moldau's registry gives all that at once, by the [SnapshotApi]. Any other is read by a [SchemaListing], and is asked
/// for those settings that somebody needs. Methods block, and throw [RegistryError].
public final class RegistrySnapshot {
    private final RegistryClient registry;
    private final List<SubjectVersion> versions;
    /// Holds the configs and modes; null if the registry must be asked for each.
    private final Subjects settings;

    private RegistrySnapshot(RegistryClient registry, List<SubjectVersion> versions, Subjects settings) {
        this.registry = registry;
        this.versions = versions;
        this.settings = settings;
    }

    public static RegistrySnapshot of(RegistryClient registry) {
        return of(registry, Subjects.NONE);
    }

    /// @param copied an earlier copy, whose old versions need not be read again if that takes a request for each.
    ///     The snapshot shares its schemas.
    static RegistrySnapshot of(RegistryClient registry, Subjects copied) {
        return read(registry, Integer.MAX_VALUE, copied, listing -> Optional.of(listing.all())).orElseThrow();
    }

    /// Returns a snapshot only if the registry lists all its versions in so many pages.
    static Optional<RegistrySnapshot> within(RegistryClient registry, int pagesMax) {
        return read(registry, pagesMax, Subjects.NONE, SchemaListing::ifAllListed);
    }

    private static Optional<RegistrySnapshot> read(RegistryClient registry, int pagesMax, Subjects copied,
            Function<SchemaListing, Optional<List<SubjectVersion>>> ofAnother) {
        var versions = new ArrayList<SubjectVersion>();
        JsonFields end;
        try {
            end = addPage(registry, copied, versions);
        } catch (RegistryError e) {
            // Registries and their gateways refuse a path that they do not know in many ways.
            if (e.code() == RegistryError.TIMED_OUT || registry.isLocal()) throw e;
            return ofAnother.apply(new SchemaListing(registry, pagesMax, copied))
                    .map(all -> new RegistrySnapshot(registry, all, null));
        }
        for (int pages = 1; end.flag(SnapshotApi.MORE); pages++) {
            if (pages == pagesMax) return Optional.empty();
            end = addPage(registry, copied, versions);
        }
        return Optional.of(new RegistrySnapshot(registry, versions, settings(end)));
    }

    /// @return the object that ends the page
    private static JsonFields addPage(RegistryClient registry, Subjects copied, List<SubjectVersion> to) {
        String after = to.isEmpty() ? "" : "?" + SnapshotApi.AFTER_VERSION + "=" + to.getLast().version() + "&"
                + SnapshotApi.AFTER_SUBJECT + "=" + RegistryClient.encoded(to.getLast().subject());
        return registry.ask("GET", "/" + SnapshotApi.PATH + after, null, answer -> {
            for (Object each : answer instanceof List<?> items ? items : List.of()) {
                JsonFields fields = JsonFields.of(each);
                if (fields.flag(SnapshotApi.END)) return fields;
                to.add(shared(copied, SubjectVersion.of(fields)));
            }
            throw new IllegalArgumentException("the page has no end");
        });
    }

    /// Returns an equal version that uses the copy's schema if it can. A broker that imports a registry again and again
    /// would otherwise need the heap for all schemas twice.
    static SubjectVersion shared(Subjects copied, SubjectVersion read) {
        SubjectVersion known = copied.version(read.subject(), read.version());
        if (known == null || !known.definition().equals(read.definition())) return read;
        return new SubjectVersion(read.subject(), read.version(), read.id(), known.definition(), read.isDeleted(),
                read.guid(), read.timestampMs());
    }

    private static Subjects settings(JsonFields end) {
        if (!end.has(SnapshotApi.CONFIGS)) return null;
        var records = new ArrayList<SchemaRecord>();
        end.object(SnapshotApi.CONFIGS).all()
                .forEach((scope, config) -> records.add(SchemaRecord.config(scope, JsonFields.of(config).all())));
        end.object(SnapshotApi.MODES).all()
                .forEach((scope, mode) -> records.add(SchemaRecord.mode(scope, mode.toString())));
        return Subjects.NONE.with(records);
    }

    /// Returns the versions subject by subject, each subject's oldest first.
    public List<SubjectVersion> versions() {
        return versions;
    }

    /// Whether the registry has said that it hides nothing from this user.
    boolean isWhole() {
        return settings != null;
    }

    /// Returns the versions together with those settings that came with them.
    Subjects subjects() {
        return (isWhole() ? settings : Subjects.NONE).with(versions.stream().map(SchemaRecord::of).toList());
    }

    /// As [RegistryClient#level], for each scope.
    Map<String, String> levels(Collection<String> scopes) {
        return each(scopes, RegistryClient::level, scope -> SubjectSettings.level(settings, scope).name());
    }

    /// As [RegistryClient#mode], for each scope.
    public Map<String, String> modes(Collection<String> scopes) {
        return each(scopes, RegistryClient::mode, scope -> SubjectSettings.mode(settings, scope).name());
    }

    /// As [RegistryClient#config], for each scope.
    public Map<String, Optional<Map<String, Object>>> configs(Collection<String> scopes) {
        return each(scopes, RegistryClient::config, scope -> Optional.of(SubjectSettings.config(settings, scope).all())
                .filter(_ -> scope.equals(SubjectNames.ALL) || settings.config(scope) != null));
    }

    private <T> Map<String, T> each(
            Collection<String> scopes, BiFunction<RegistryClient, String, T> asked, Function<String, T> known) {
        return isWhole() ? scopes.stream().distinct().collect(Collectors.toMap(it -> it, known))
                : ParallelReads.of(registry, scopes, asked);
    }
}
