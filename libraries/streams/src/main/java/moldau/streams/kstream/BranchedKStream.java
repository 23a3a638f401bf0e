package moldau.streams.kstream;

import java.util.Map;

/// A stream that is being split into branches. Each record goes to the first branch whose predicate is true.
public interface BranchedKStream<K, V> {
    /// Adds a branch.
    default BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate) {
        return branch(predicate, Branched.unnamed());
    }

    BranchedKStream<K, V> branch(
            Predicate<? super K, ? super V> predicate, Branched<K, V> branched);

    /// Adds a branch for all remaining records, and returns the branches by name.
    default Map<String, KStream<K, V>> defaultBranch() {
        return defaultBranch(Branched.unnamed());
    }

    Map<String, KStream<K, V>> defaultBranch(Branched<K, V> branched);

    /// Drops the records that match no branch, and returns the branches by name.
    Map<String, KStream<K, V>> noDefaultBranch();
}
