package moldau.registry.store;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.records.subject.SubjectVersion;

/// Finds versions by something that they have, such as an id. It is immutable, and returns versions in the order of
/// their subjects and numbers.
///
/// @param <K> what is looked for
final class VersionIndex<K extends Comparable<K>> {
    private record Entry<K extends Comparable<K>>(K key, String subject, int version) implements Comparable<Entry<K>> {
        @Override
        public int compareTo(Entry<K> other) {
            int order = key.compareTo(other.key);
            if (order == 0) order = subject.compareTo(other.subject);
            return order != 0 ? order : Integer.compare(version, other.version);
        }
    }

    private final Function<SubjectVersion, List<K>> keys;
    private final SharedMap<Entry<K>, SubjectVersion> entries;

    /// @param keys gives the keys under which a version is found
    VersionIndex(Function<SubjectVersion, List<K>> keys) {
        this(keys, new SharedMap<>());
    }

    private VersionIndex(Function<SubjectVersion, List<K>> keys, SharedMap<Entry<K>, SubjectVersion> entries) {
        this.keys = keys;
        this.entries = entries;
    }

    /// @param before null for a new version
    /// @param after null for a version that is gone
    VersionIndex<K> replacing(SubjectVersion before, SubjectVersion after) {
        SharedMap<Entry<K>, SubjectVersion> changed = entries;
        for (Entry<K> each : entriesOf(before)) changed = changed.with(each, null);
        for (Entry<K> each : entriesOf(after)) changed = changed.with(each, after);
        return new VersionIndex<>(keys, changed);
    }

    private List<Entry<K>> entriesOf(SubjectVersion version) {
        return version == null ? List.of()
                : keys.apply(version).stream().map(key -> new Entry<>(key, version.subject(), version.version()))
                        .toList();
    }

    Stream<SubjectVersion> find(K key) {
        return entries.valuesFrom(new Entry<>(key, "", Integer.MIN_VALUE), each -> each.key.equals(key));
    }

    Stream<SubjectVersion> find(K key, String subject) {
        return entries.valuesFrom(new Entry<>(key, subject, Integer.MIN_VALUE),
                each -> each.key.equals(key) && each.subject.equals(subject));
    }
}
