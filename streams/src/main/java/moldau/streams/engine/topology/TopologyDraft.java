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
import moldau.streams.StreamsConfig;
import moldau.streams.TopologyDescription;
import moldau.streams.errors.TopologyException;
import moldau.streams.state.StoreBuilder;

/// A topology while it is put together: nodes, stores, and what only the DSL says (repartition
/// topics, topics that are partitioned alike, source topics that serve as changelogs). Checks each
/// step at once, so that an error points at the line that made it.
public class TopologyDraft {
    private final Map<String, TopologyNode> nodes = new LinkedHashMap<>();
    private final Map<String, Shared> stores = new LinkedHashMap<>();
    private final Map<String, GlobalStore> globalStores = new LinkedHashMap<>();
    private final Map<String, Optional<Integer>> repartitionTopics = new LinkedHashMap<>();
    private final Map<String, String> changelogTopics = new HashMap<>();
    private final List<Set<String>> copartitions = new ArrayList<>();
    private final Map<String, String> readBy = new HashMap<>();

    /// @param users processors, in the order in which they were connected
    record Shared(StoreBuilder<?> builder, Set<String> users) {}

    /// A store that every instance has in full, and the two nodes that fill it.
    public record GlobalStore(StoreBuilder<?> store, TopologyNode.Source source, TopologyNode.Worker worker) {}

    /// Adds a node; its parents must be there already. A worker's own stores come with it.
    public TopologyDraft add(TopologyNode node) {
        checkNew(node.name());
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
        Objects.requireNonNull(name, "name must not be null");
        if (nodes.containsKey(name)) {
            throw new TopologyException("Processor " + name + " is already added.");
        }
    }

    private void checkTopics(TopologyNode.Source source) {
        if (source.pattern() == null && source.topics().isEmpty()) {
            throw new TopologyException("You must provide at least one topic");
        }
        for (String topic : source.topics()) {
            checkUnread(topic);
            readBy.put(topic, source.name());
        }
        if (source.pattern() == null) return;
        for (String topic : readBy.keySet()) {
            if (source.pattern().matcher(topic).matches()) {
                throw new TopologyException("Pattern " + source.pattern() + " will match a topic"
                        + " that has already been registered by another source: " + topic);
            }
        }
    }

    private void checkUnread(String topic) {
        Objects.requireNonNull(topic, "topic names cannot be null");
        String reader = readBy.get(topic);
        if (reader != null) {
            throw new TopologyException("Topic " + topic
                    + " has already been registered by another source: " + reader);
        }
        for (TopologyNode node : nodes.values()) {
            if (node instanceof TopologyNode.Source other && other.pattern() != null
                    && other.pattern().matcher(topic).matches()) {
                throw new TopologyException("Topic " + topic + " matches a pattern already"
                        + " registered by another source: " + other.name());
            }
        }
    }

    private void checkParents(TopologyNode node) {
        String kind = node instanceof TopologyNode.Sink ? "Sink " : "Processor ";
        if (node.parents().isEmpty()) {
            throw new TopologyException(kind + node.name() + " must have at least one parent");
        }
        for (String parent : node.parents()) {
            if (parent.equals(node.name())) {
                throw new TopologyException(
                        "Processor " + node.name() + " cannot be a predecessor of itself.");
            }
            TopologyNode found = nodes.get(parent);
            if (found == null) {
                throw new TopologyException("Predecessor processor " + parent
                        + " is not added yet for " + node.name());
            }
            if (found instanceof TopologyNode.Sink) {
                throw new TopologyException("Sink " + parent + " cannot be used a parent");
            }
        }
    }

    /// Adds a store for these processors. The same builder may come again, with others.
    public TopologyDraft addStateStore(StoreBuilder<?> builder, String... processors) {
        Objects.requireNonNull(builder, "storeBuilder can't be null");
        Shared known = stores.get(builder.name());
        if (known != null && known.builder != builder) {
            throw new TopologyException("A different StateStore has already been added with"
                    + " the name " + builder.name());
        }
        if (globalStores.containsKey(builder.name())) {
            throw new TopologyException("A different GlobalStateStore has already been added with"
                    + " the name " + builder.name());
        }
        if (known == null) {
            stores.put(builder.name(), new Shared(builder, new LinkedHashSet<>()));
        }
        for (String processor : processors) connect(processor, builder.name());
        return this;
    }

    /// Lets a processor use stores.
    public TopologyDraft connect(String processor, String... storeNames) {
        Objects.requireNonNull(processor, "processorName can't be null");
        if (storeNames.length == 0) {
            throw new TopologyException("Must provide at least one state store name.");
        }
        for (String name : storeNames) {
            Objects.requireNonNull(name, "state store name must not be null");
            if (globalStores.containsKey(name)) {
                throw new TopologyException("Global StateStore " + name
                        + " can be used by a Processor without being specified; it should not be"
                        + " explicitly passed.");
            }
            Shared store = stores.get(name);
            if (store == null) {
                throw new TopologyException("StateStore " + name + " is not added yet.");
            }
            if (!nodes.containsKey(processor)) {
                throw new TopologyException("Processor " + processor + " is not added yet.");
            }
            if (!(nodes.get(processor) instanceof TopologyNode.Worker)) {
                throw new TopologyException("cannot connect a state store " + name
                        + " to a source node or a sink node.");
            }
            store.users.add(processor);
        }
        return this;
    }

    /// Adds a store that every instance fills for itself from all partitions of a topic. It has no
    /// changelog: the topic is one.
    public TopologyDraft addGlobalStore(
            StoreBuilder<?> builder, TopologyNode.Source source, TopologyNode.Worker worker) {
        checkNew(source.name());
        checkNew(worker.name());
        if (source.name().equals(worker.name())) {
            throw new TopologyException(
                    "Processor " + worker.name() + " cannot be a predecessor of itself.");
        }
        if (stores.containsKey(builder.name()) || globalStores.containsKey(builder.name())) {
            throw new TopologyException("A different StateStore has already been added with"
                    + " the name " + builder.name());
        }
        if (builder.loggingEnabled()) {
            throw new TopologyException("StateStore " + builder.name() + " for global table must"
                    + " not have logging enabled: its topic is its changelog.");
        }
        checkTopics(source);
        nodes.put(source.name(), source);
        nodes.put(worker.name(), worker);
        globalStores.put(builder.name(), new GlobalStore(builder, source, worker));
        return this;
    }

    /// Declares a topic that the library makes. Its name in the cluster begins with the
    /// application's id.
    ///
    /// @param partitions null: as many as its writers read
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
            throw new TopologyException("Source store " + store + " is already added.");
        }
        return this;
    }

    /// What works together, on which topics.
    ///
    /// @param clusterTopics names of topics that exist, for sources with patterns
    public TopologyPlan plan(StreamsConfig config, Collection<String> clusterTopics) {
        return new Planning(this, config, clusterTopics).plan();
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
