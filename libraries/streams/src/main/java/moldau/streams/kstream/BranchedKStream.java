package moldau.streams.kstream;

import java.util.Map;

/// The branches of a stream in the making. A record goes to the first branch whose predicate holds.
public interface BranchedKStream<K, V> {
    /// Adds a branch.
    default BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate) {
        return branch(predicate, Branched.unnamed());
    }

    BranchedKStream<K, V> branch(
            Predicate<? super K, ? super V> predicate, Branched<K, V> branched);

    /// Adds a branch for all records that no other takes, and returns the branches by name.
    default Map<String, KStream<K, V>> defaultBranch() {
        return defaultBranch(Branched.unnamed());
    }

    Map<String, KStream<K, V>> defaultBranch(Branched<K, V> branched);

    /// Drops the records that no branch takes, and returns the branches by name.
    Map<String, KStream<K, V>> noDefaultBranch();
}
