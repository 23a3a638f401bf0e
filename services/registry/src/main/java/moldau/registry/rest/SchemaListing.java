package moldau.registry.rest;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;

/// Reads all versions of a registry by Confluent's API.
///
/// `/schemas` lists many versions at once. But some registries lack it, some ignore its parameters, and most do not say
/// which versions are deleted. So a subject is taken from there only if the lists with and without the deleted versions
/// fit together. The other subjects are read one by one, in parallel.
final class SchemaListing {
    /// The most that Confluent's registry gives by default.
    private static final int PAGE = 1_000;

    private final RegistryClient registry;
    private final int pagesMax;
    private final Subjects copied;
    private final List<String> subjects;
    private final Map<String, List<SubjectVersion>> found = new HashMap<>();

    /// @param copied see [RegistrySnapshot#of(RegistryClient, Subjects)]
    SchemaListing(RegistryClient registry, int pagesMax, Subjects copied) {
        this.registry = registry;
        this.pagesMax = pagesMax;
        this.copied = copied;
        this.subjects = registry.subjects();
        var listed = list(true, each -> RegistrySnapshot.shared(copied, each));
        // The live versions are listed last. Otherwise one that is registered in between would look deleted.
        listed.ifPresent(all -> list(false, SubjectVersion::id).ifPresent(live -> all.forEach((subject, versions) -> {
            Set<Integer> numbers = live.getOrDefault(subject, Map.of()).keySet();
            if (versions.keySet().containsAll(numbers)) found.put(subject, marked(versions.values(), numbers));
        })));
    }

    Optional<List<SubjectVersion>> ifAllListed() {
        return found.keySet().containsAll(subjects) ? Optional.of(all()) : Optional.empty();
    }

    List<SubjectVersion> all() {
        found.putAll(ParallelReads.of(registry, subjects.stream().filter(each -> !found.containsKey(each)).toList(),
                (client, subject) -> oneSubject(client, subject, copied)));
        return subjects.stream().flatMap(each -> found.get(each).stream()).toList();
    }

    /// Each page repeats the last version of the one before. That shows the end whatever the registry's limit is, and
    /// shows whether a deletion has moved versions to a page that was read already.
    ///
    /// @param kept takes what is needed of each version
    /// @return the versions by subject and number; empty if the list is not known to be complete
    private <T> Optional<Map<String, Map<Integer, T>>> list(boolean withDeleted, Function<SubjectVersion, T> kept) {
        boolean hasContexts = subjects.stream().anyMatch(each -> !SubjectNames.bare(each).equals(each));
        var all = new HashMap<String, Map<Integer, T>>();
        SubjectVersion last = null;
        int offset = 0;
        for (int pages = 0; pages < pagesMax; pages++) {
            List<SubjectVersion> page = registry.listed(hasContexts ? SubjectNames.ANY_CONTEXT : "", withDeleted,
                    "&offset=" + offset + "&limit=" + PAGE).orElse(null);
            if (page == null || last != null && !page.contains(last)) break;
            boolean hasNews = false;
            for (SubjectVersion each : page) {
                Map<Integer, T> versions = all.computeIfAbsent(each.subject(), _ -> new TreeMap<>());
                hasNews |= versions.put(each.version(), kept.apply(each)) == null;
            }
            if (!hasNews) return Optional.of(all);
            last = page.getLast();
            offset += page.size() - 1;
        }
        return Optional.empty();
    }

    private static List<SubjectVersion> oneSubject(RegistryClient registry, String subject, Subjects copied) {
        List<Integer> all = numbers(registry, subject, true);
        if (all.isEmpty()) return List.of();
        List<Integer> live = numbers(registry, subject, false);
        int newest = live.isEmpty() ? all.getLast() : live.getLast();
        SubjectVersion theirs = RegistrySnapshot.shared(copied, registry.version(subject, Integer.toString(newest)));
        // A copy counts only while its newest version is the registry's. Release 0.4.0 made copies without the GUIDs.
        boolean isCopied = copied.version(subject, newest) instanceof SubjectVersion it
                && it.guid().equals(theirs.guid());
        var versions = new ArrayList<SubjectVersion>();
        for (int number : all) {
            SubjectVersion known = number == newest ? theirs : isCopied ? copied.version(subject, number) : null;
            SubjectVersion it = known != null ? known : registry.version(subject, Integer.toString(number));
            // The response for an alias names the subject that it stands for.
            versions.add(new SubjectVersion(
                    subject, number, it.id(), it.definition(), false, it.guid(), SchemaRecord.UNTIMED));
        }
        return marked(versions, Set.copyOf(live));
    }

    private static List<Integer> numbers(RegistryClient registry, String subject, boolean withDeleted) {
        try {
            return registry.versions(subject, withDeleted);
        } catch (RegistryError e) {
            boolean hasNone = withDeleted ? e.code() == RegistryError.NO_SUBJECT : e.status() == RegistryError.NO_PATH;
            if (hasNone) return List.of();
            throw e;
        }
    }

    private static List<SubjectVersion> marked(Collection<SubjectVersion> all, Set<Integer> live) {
        return all.stream().map(each -> live.contains(each.version()) ? each : each.deleted()).toList();
    }
}
