package moldau.registry.rest;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.Subjects;

/// Answers the lookups of a reader that meets many schemas from one [RegistrySnapshot]. What the snapshot lacks is left
/// to the registry, and so is everything while lookups are rare. Thread-safe.
final class RecentSchemas {
    /// So many lookups in quick succession are worth a snapshot of a remote registry.
    private static final int LOOKUPS_MIN = 4;
    /// A larger registry costs more to read than most readers' lookups do.
    private static final int PAGES_MAX = 4;
    /// A subject can get a new latest version at any time.
    private static final long FRESH_NANOS = Duration.ofSeconds(5).toNanos();

    private final RegistryClient registry;
    private Subjects subjects = Subjects.NONE;
    private boolean isWhole;
    private boolean offersSnapshot = true;
    private int lookups;
    private long answeredNanos = System.nanoTime();

    RecentSchemas(RegistryClient registry) {
        this.registry = registry;
    }

    /// @param known finds the versions that answer the lookup, by the other methods
    /// @param asked asks the registry, if it finds none
    <T> T find(Function<RecentSchemas, List<SubjectVersion>> known, Function<List<SubjectVersion>, T> result,
            Supplier<T> asked) {
        List<SubjectVersion> found = ifFresh(known);
        if (!found.isEmpty()) return result.apply(found);
        T answer = asked.get();
        if (ifFresh(known).isEmpty()) renew();
        return answer;
    }

    private synchronized List<SubjectVersion> ifFresh(Function<RecentSchemas, List<SubjectVersion>> known) {
        if (System.nanoTime() - answeredNanos > FRESH_NANOS) {
            subjects = Subjects.NONE;
            lookups = 0;
        }
        return known.apply(this);
    }

    /// The registry knew more than the snapshot, whose latest versions may therefore be outdated too. Snapshots get
    /// rarer while they do not help.
    private synchronized void renew() {
        subjects = Subjects.NONE;
        if (registry.registry() instanceof LocalRegistry local) {
            subjects = local.known();
            isWhole = true;
        } else if (offersSnapshot && ++lookups >= LOOKUPS_MIN && Integer.bitCount(lookups) == 1) {
            takeSnapshot();
        }
        answeredNanos = System.nanoTime();
    }

    private void takeSnapshot() {
        offersSnapshot = false;
        try {
            RegistrySnapshot.within(registry, PAGES_MAX).ifPresent(snapshot -> {
                subjects = snapshot.subjects();
                isWhole = snapshot.isWhole();
                offersSnapshot = true;
            });
        } catch (RegistryError _) {
            // A reader needs no permission to list. Any other failure is reported by its next lookup.
        }
    }

    /// An id means another schema in each context, so it counts only where the context is certain.
    List<SubjectVersion> withId(int id, String subject) {
        if (!SubjectNames.bare(subject).equals(subject)) return List.of();
        List<SubjectVersion> found = subjects.withId(SubjectNames.USUAL_CONTEXT, id);
        boolean isCertain = isWhole && subjects.contexts().size() == 1
                || found.stream().anyMatch(each -> each.subject().equals(subject));
        return isCertain ? found : List.of();
    }

    List<SubjectVersion> withGuid(UUID guid) {
        List<SubjectVersion> found = subjects.withGuid(guid);
        return found.stream().allMatch(each -> each.context().equals(SubjectNames.USUAL_CONTEXT)) ? found : List.of();
    }

    /// @param version as for [RegistryClient#version]
    List<SubjectVersion> version(String name, String version) {
        String subject = SubjectSettings.unaliased(subjects, name);
        if (version.equals(RegistryClient.LATEST)) return Stream.ofNullable(subjects.latest(subject, false)).toList();
        return subjects.versions(subject, true).stream().filter(each -> version.equals("" + each.version())).toList();
    }
}
