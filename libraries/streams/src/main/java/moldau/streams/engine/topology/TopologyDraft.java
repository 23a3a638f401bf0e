package moldau.streams.engine.topology;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import moldau.streams.StreamsConfig;
import moldau.streams.TopologyDescription;
import moldau.streams.errors.TopologyException;
import moldau.streams.state.StoreBuilder;

/// A topology under construction: its nodes and stores, and the DSL's repartition topics, copartition groups and source
/// changelogs. Each addition is validated immediately, so that an exception points at the call that caused it.
public class TopologyDraft {
    private final Map<String, TopologyNode> nodes = new LinkedHashMap<>();
    private final Map<String, Shared> stores = new LinkedHashMap<>();
    private final Map<String, GlobalStore> globalStores = new LinkedHashMap<>();
    private final Map<String, Optional<Integer>> repartitionTopics = new LinkedHashMap<>();
    private final Map<String, String> changelogTopics = new HashMap<>();
    private final List<Set<String>> copartitions = new ArrayList<>();
    private final Map<String, String> readBy = new HashMap<>();
    private final BuildSettings settings;
    private final FormerNames formerNames = new FormerNames();
    private Runnable namesCheck = () -> { };
    private volatile boolean isPlanned;

    public TopologyDraft(BuildSettings settings) {
        this.settings = settings;
    }

    /// @param users processors, in the order in which they were connected
    record Shared(StoreBuilder<?> builder, Set<String> users) {}

    /// A store that every instance has in full, and the two nodes that fill it.
    ///
    /// @param isTable whether the store has the topic's records as they are, so that it can be restored from the bytes
    public record GlobalStore(
            StoreBuilder<?> store, TopologyNode.Source source, TopologyNode.Worker worker, boolean isTable) {}

    /// Adds a node, whose parents must exist. The stores from a processor supplier's `stores()` are added too.
    public TopologyDraft add(TopologyNode given) {
        checkNew(given.name());
        TopologyNode node = given instanceof TopologyNode.Worker worker ? settings.wrapped(worker) : given;
        switch (node) {
            case TopologyNode.Source source -> checkTopics(source);
            case TopologyNode.Worker worker -> checkParents(worker);
            case TopologyNode.Sink sink -> checkParents(sink);
        }
        nodes.put(node.name(), node);
        if (node instanceof TopologyNode.Worker worker && worker.supplier().stores() != null) {
            for (StoreBuilder<?> store : worker.supplier().stores()) {
                addStateStore(store, worker.name());
            }
        }
        return this;
    }

    private void checkNew(String name) {
        Objects.requireNonNull(name, "name is null");
        if (nodes.containsKey(name)) {
            throw new TopologyException("There is a node named " + name
                    + " already. Give each node a name of its own.");
        }
    }

    private void checkTopics(TopologyNode.Source source) {
        if (source.pattern() == null && source.topics().isEmpty()) {
            throw new TopologyException("Source " + source.name() + " reads nothing. Name a topic for it.");
        }
        for (String topic : source.topics()) {
            checkUnread(topic);
            readBy.put(topic, source.name());
        }
        if (source.pattern() == null) return;
        for (String topic : readBy.keySet()) {
            if (source.pattern().matcher(topic).matches()) {
                throw new TopologyException("The pattern " + source.pattern() + " matches topic " + topic
                        + ", which source "
                        + readBy.get(topic) + " reads. A topic has one source: narrow the pattern.");
            }
        }
    }

    private void checkUnread(String topic) {
        Objects.requireNonNull(topic, "a topic is null");
        String reader = readBy.get(topic);
        if (reader != null) {
            throw new TopologyException("Source " + reader + " reads topic " + topic
                    + " already. A topic has one source: put both readers below it.");
        }
        for (TopologyNode node : nodes.values()) {
            if (node instanceof TopologyNode.Source other && other.pattern() != null
                    && other.pattern().matcher(topic).matches()) {
                throw new TopologyException("Source " + other.name() + " reads topic " + topic
                        + " already, by its pattern. A topic has one source: narrow the pattern.");
            }
        }
    }

    private void checkParents(TopologyNode node) {
        String kind = node instanceof TopologyNode.Sink ? "Sink " : "Processor ";
        if (node.parents().isEmpty()) {
            throw new TopologyException(kind + node.name() + " has no parent. Name a parent node.");
        }
        for (String parent : node.parents()) {
            if (parent.equals(node.name())) {
                throw new TopologyException(
                        kind + node.name() + " names itself as its parent.");
            }
            TopologyNode found = nodes.get(parent);
            if (found == null) {
                throw new TopologyException(kind + node.name() + " has the parent " + parent
                        + ", but there is no such node. Add the parent first.");
            }
            if (found instanceof TopologyNode.Sink) {
                throw new TopologyException(kind + node.name() + " has the parent " + parent
                        + ", but a sink cannot have children. Use the sink's parent.");
            }
        }
    }

    /// Adds a store and connects it to these processors. The same builder may be added again for other processors.
    public TopologyDraft addStateStore(StoreBuilder<?> builder, String... processors) {
        Objects.requireNonNull(builder, "storeBuilder is null");
        Shared known = stores.get(builder.name());
        if (known != null && known.builder != builder) {
            throw nameIsTaken(builder);
        }
        if (globalStores.containsKey(builder.name())) {
            throw nameIsTaken(builder);
        }
        if (known == null) {
            stores.put(builder.name(), new Shared(builder, new LinkedHashSet<>()));
        }
        for (String processor : processors) connect(processor, builder.name());
        return this;
    }

    private static TopologyException nameIsTaken(StoreBuilder<?> builder) {
        return new TopologyException("There is a store named " + builder.name() + " already. Give each store a name"
                + " of its own; processors that share one are given the same builder.");
    }

    /// Lets a processor use stores.
    public TopologyDraft connect(String processor, String... storeNames) {
        Objects.requireNonNull(processor, "processorName is null");
        if (storeNames.length == 0) {
            throw new TopologyException("Name the stores that " + processor + " is to use.");
        }
        for (String name : storeNames) {
            Objects.requireNonNull(name, "state store name is null");
            if (globalStores.containsKey(name)) {
                throw new TopologyException("Store " + name + " is global, so that every processor may read it."
                        + " Leave it out of the stores of " + processor + ".");
            }
            Shared store = stores.get(name);
            if (store == null) {
                throw new TopologyException(processor + " needs store " + name
                        + ", but there is no store of that name. Add the store first.");
            }
            if (!nodes.containsKey(processor)) {
                throw new TopologyException(processor + " is to use store " + name
                        + ", but there is no such processor. Add it first.");
            }
            if (!(nodes.get(processor) instanceof TopologyNode.Worker)) {
                throw new TopologyException(processor + " is to use store " + name
                        + ", but only processors have stores, not sources and sinks.");
            }
            store.users.add(processor);
        }
        return this;
    }

    /// Adds a store that every instance fills for itself from all partitions of a topic. It has no
    /// changelog: the topic is one.
    public TopologyDraft addGlobalStore(
            StoreBuilder<?> builder, TopologyNode.Source source, TopologyNode.Worker worker) {
        return add(new GlobalStore(builder, source, worker, false));
    }

    /// As [#addGlobalStore], for the store of a `GlobalKTable`.
    public TopologyDraft addGlobalTable(
            StoreBuilder<?> builder, TopologyNode.Source source, TopologyNode.Worker worker) {
        return add(new GlobalStore(builder, source, worker, true));
    }

    private TopologyDraft add(GlobalStore global) {
        StoreBuilder<?> builder = global.store();
        TopologyNode.Source source = global.source();
        TopologyNode.Worker worker = global.worker();
        checkNew(source.name());
        checkNew(worker.name());
        if (source.name().equals(worker.name())) {
            throw new TopologyException(
                    "The source and the processor of a global store are both named " + worker.name()
                            + ". Give each its own name.");
        }
        if (stores.containsKey(builder.name()) || globalStores.containsKey(builder.name())) {
            throw nameIsTaken(builder);
        }
        if (builder.loggingEnabled()) {
            throw new TopologyException("The global store " + builder.name()
                    + " is restored from its topic. Build it withLoggingDisabled().");
        }
        checkTopics(source);
        nodes.put(source.name(), source);
        nodes.put(worker.name(), worker);
        globalStores.put(builder.name(), global);
        return this;
    }

    /// Declares an internal repartition topic. Its full name is prefixed with the application id.
    ///
    /// @param partitions null to derive the count from the upstream topics
    public TopologyDraft repartitionTopic(String name, Integer partitions) {
        repartitionTopics.put(name, Optional.ofNullable(partitions));
        return this;
    }

    /// The topics of these sources must have equal numbers of partitions: they are joined.
    public TopologyDraft copartition(Collection<String> sources) {
        copartitions.add(new LinkedHashSet<>(sources));
        return this;
    }

    /// Restores a store from a topic that is read anyway, so that it needs no changelog.
    public TopologyDraft sourceTopicAsChangelog(String store, String topic) {
        String before = changelogTopics.put(store, topic);
        if (before != null) {
            throw new TopologyException("Store " + store + " is restored from topic " + before + " already.");
        }
        return this;
    }

    /// Sets what refuses generated names, for an application that forbids them and has not told the builder.
    public void checksNamesBy(Runnable check) {
        namesCheck = check;
    }

    /// Divides the topology into sub-topologies, and resolves their topic names.
    ///
    /// @param clusterTopics names of topics that exist, for sources with patterns
    public TopologyPlan plan(StreamsConfig config, Collection<String> clusterTopics) {
        if (!isPlanned) {
            formerNames.checkNotTooLate(this, config);
            settings.checkWrapperOf(config);
            if (config.getBoolean(StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG)) namesCheck.run();
            isPlanned = true;
        }
        return new Planning(this, config, clusterTopics).plan();
    }

    /// Checks that no state is orphaned under the first release's names. Call it before creating the internal topics.
    ///
    /// @throws moldau.streams.errors.StreamsException if the state has different names than this topology uses
    public void checkStateIsFound(StreamsConfig config, Collection<String> clusterTopics) {
        formerNames.checkNothingIsLeftBehind(this, config, clusterTopics);
    }

    /// Refuses joins of repartition topics that were given different numbers of partitions. Other topics are looked
    /// at when the cluster is known.
    public void checkCopartitions() {
        for (Set<String> sources : copartitions) {
            Map<String, Integer> given = new TreeMap<>();
            for (String name : sources) {
                if (!(nodes.get(name) instanceof TopologyNode.Source source)) continue;
                for (String topic : source.topics()) {
                    repartitionTopics.getOrDefault(topic, Optional.empty()).ifPresent(count -> given.put(topic, count));
                }
            }
            if (Set.copyOf(given.values()).size() > 1) {
                throw new TopologyException("Streams that are joined need equal numbers of partitions, but these"
                        + " were repartitioned to " + given + ". Give them one number, or give it to one only.");
            }
        }
    }

    public BuildSettings settings() {
        return settings;
    }

    public FormerNames formerNames() {
        return formerNames;
    }

    /// The builder of a store that is not global; null if there is none.
    public StoreBuilder<?> store(String name) {
        Shared store = stores.get(name);
        return store == null ? null : store.builder;
    }

    public TopologyDescription describe() {
        return new Describer(this).describe();
    }

    /// All nodes in the order in which they were added.
    public Map<String, TopologyNode> nodes() {
        return Collections.unmodifiableMap(nodes);
    }

    public boolean hasStore(String name) {
        return stores.containsKey(name) || globalStores.containsKey(name);
    }

    Map<String, Shared> stores() {
        return stores;
    }

    Map<String, GlobalStore> globalStores() {
        return globalStores;
    }

    Map<String, Optional<Integer>> repartitionTopics() {
        return repartitionTopics;
    }

    Map<String, String> changelogTopics() {
        return changelogTopics;
    }

    List<Set<String>> copartitions() {
        return copartitions;
    }

    /// Names of the stores a processor uses, in the order of the stores.
    List<String> storesOf(String processor) {
        List<String> used = new ArrayList<>();
        stores.forEach((name, store) -> {
            if (store.users.contains(processor)) used.add(name);
        });
        globalStores.forEach((name, store) -> {
            if (store.worker.name().equals(processor)) used.add(name);
        });
        return used;
    }
}
