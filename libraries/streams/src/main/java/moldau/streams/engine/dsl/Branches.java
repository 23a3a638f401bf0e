package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.streams.kstream.Branched;
import moldau.streams.kstream.BranchedKStream;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.Predicate;

/// Implements [BranchedKStream] as one splitting processor with a child for each branch.
final class Branches<K, V> implements BranchedKStream<K, V> {
    private final GraphPlace<K, V> splitter;
    private final boolean hasNewKeys;
    private final List<Predicate<? super K, ? super V>> predicates = new ArrayList<>();
    private final List<String> children = new ArrayList<>();
    /// Deliberately a `HashMap`: with another iteration order, applications that loop over the branches would get
    /// different generated names.
    private final Map<String, KStream<K, V>> streams = new HashMap<>();

    Branches(DslStream<K, V> flow, String name) {
        this.hasNewKeys = flow.hasNewKeys();
        this.splitter = flow.at().then(name, GraphStep.Effect.NONE,
                Stateless.branch(predicates, children), flow.at().keySerde(),
                flow.at().valueSerde());
    }

    @Override
    public BranchedKStream<K, V> branch(
            Predicate<? super K, ? super V> predicate, Branched<K, V> branched) {
        Objects.requireNonNull(predicate, "predicate is null");
        Objects.requireNonNull(branched, "branched is null");
        predicates.add(predicate);
        add(branched, predicates.size());
        return this;
    }

    @Override
    public Map<String, KStream<K, V>> defaultBranch(Branched<K, V> branched) {
        Objects.requireNonNull(branched, "branched is null");
        add(branched, 0);
        return streams;
    }

    @Override
    public Map<String, KStream<K, V>> noDefaultBranch() {
        return streams;
    }

    private void add(Branched<K, V> branched, int number) {
        String name = splitter.name() + (branched.name() != null ? branched.name() : number);
        // The branch consumes an index of the name generator, although its name does not contain it.
        splitter.names().processor(name);
        children.add(name);
        DslStream<K, V> branch = new DslStream<>(splitter.then(name, GraphStep.Effect.NONE, Stateless.pass(),
                splitter.keySerde(), splitter.valueSerde()), hasNewKeys);
        if (branched.function() != null) {
            KStream<K, V> made = branched.function().apply(branch);
            if (made != null) {
                streams.put(name, made);
            }
        } else if (branched.consumer() != null) {
            branched.consumer().accept(branch);
        } else {
            streams.put(name, branch);
        }
    }
}
