package moldau.streams.engine.topology;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.store.Changelog;
import moldau.streams.errors.TopologyException;
import moldau.streams.state.StoreBuilder;

/// Makes a [TopologyPlan] of a [TopologyDraft]: groups nodes and gives topics their names in the cluster.
final class Planning {
    private final TopologyDraft blueprint;
    private final String applicationId;
    /// The source whose pattern a topic matches.
    private final Map<String, TopologyNode.Source> matched = new HashMap<>();
    private final Map<String, ?> configs;
    private final boolean hasCache;
    private final Collection<String> clusterTopics;

    Planning(TopologyDraft blueprint, StreamsConfig config, Collection<String> clusterTopics) {
        this.blueprint = blueprint;
        this.applicationId = config.getString(StreamsConfig.APPLICATION_ID_CONFIG);
        this.configs = blueprint.settings().over(config);
        this.hasCache = config.cacheBytes() > 0;
        this.clusterTopics = clusterTopics;
    }

    TopologyPlan plan() {
        List<SubTopology> subTopologies = new ArrayList<>();
        List<TopologyPlan.GlobalTable> globalTables = new ArrayList<>();
        Map<String, TopologyDraft.GlobalStore> globals = new HashMap<>();
        for (TopologyDraft.GlobalStore store : blueprint.globalStores().values()) {
            globals.put(store.source().name(), store);
        }
        List<List<TopologyNode>> groups = NodeGroups.of(blueprint);
        for (int id = 0; id < groups.size(); id++) {
            TopologyDraft.GlobalStore global = globals.get(groups.get(id).getFirst().name());
            if (global == null) {
                subTopologies.add(subTopology(id, groups.get(id)));
            } else {
                String topic = clusterName(global.source().topics().getFirst());
                globalTables.add(new TopologyPlan.GlobalTable(id, topic, new TopologyDraft.GlobalStore(
                        resolved(global.store()), global.source(), global.worker(), global.isTable())));
            }
        }
        return new TopologyPlan(applicationId, List.copyOf(subTopologies), List.copyOf(globalTables));
    }

    private SubTopology subTopology(int id, List<TopologyNode> nodes) {
        Map<String, TopologyNode.Source> sources = new LinkedHashMap<>();
        Map<String, String> sinkTopics = new LinkedHashMap<>();
        Map<String, SubTopology.RepartitionTopic> repartitions = new LinkedHashMap<>();
        Set<String> names = new HashSet<>();
        for (TopologyNode node : nodes) {
            names.add(node.name());
            if (node instanceof TopologyNode.Source source) {
                for (String topic : topicsOf(source)) sources.put(topic, source);
                for (String topic : source.topics()) {
                    Optional<Integer> partitions = blueprint.repartitionTopics().get(topic);
                    if (partitions == null) continue;
                    String name = clusterName(topic);
                    repartitions.put(name, new SubTopology.RepartitionTopic(name, partitions));
                }
            } else if (node instanceof TopologyNode.Sink sink && sink.topic() != null) {
                sinkTopics.put(sink.name(), clusterName(sink.topic()));
            }
        }
        Map<String, StoreBuilder<?>> stores = new LinkedHashMap<>();
        Map<String, Set<String>> users = new LinkedHashMap<>();
        Map<String, SubTopology.ChangelogTopic> changelogs = new LinkedHashMap<>();
        blueprint.stores().forEach((name, store) -> {
            if (Collections.disjoint(store.users(), names)) return;
            StoreBuilder<?> builder = resolved(store.builder());
            stores.put(name, builder);
            users.put(name, Set.copyOf(store.users()));
            SubTopology.ChangelogTopic changelog = changelog(builder);
            if (changelog != null) changelogs.put(name, changelog);
        });
        return new SubTopology(id, nodes, sources, sinkTopics, stores, users, changelogs,
                repartitions, copartitions(names));
    }

    private StoreBuilder<?> resolved(StoreBuilder<?> builder) {
        StoreBuilder<?> resolved = builder instanceof ByConfig later ? later.builder(configs) : builder;
        // A cache without room would still swallow the delete of a key that the store does not have.
        if (!hasCache) resolved.withCachingDisabled();
        return resolved;
    }

    private SubTopology.ChangelogTopic changelog(StoreBuilder<?> store) {
        String source = blueprint.changelogTopics().get(store.name());
        if (source != null) {
            return new SubTopology.ChangelogTopic(
                    clusterName(source), true, Changelog.of(store), Map.of());
        }
        if (!store.loggingEnabled()) return null;
        return new SubTopology.ChangelogTopic(applicationId + "-" + store.name() + "-changelog",
                false, Changelog.of(store), store.logConfig());
    }

    private List<Set<String>> copartitions(Set<String> names) {
        List<Set<String>> found = new ArrayList<>();
        for (Set<String> sources : blueprint.copartitions()) {
            Set<String> topics = new LinkedHashSet<>();
            for (String source : sources) {
                if (names.contains(source)) {
                    topics.addAll(topicsOf((TopologyNode.Source) blueprint.nodes().get(source)));
                }
            }
            if (!topics.isEmpty()) found.add(topics);
        }
        return found;
    }

    private List<String> topicsOf(TopologyNode.Source source) {
        List<String> topics = new ArrayList<>();
        for (String topic : source.topics()) topics.add(clusterName(topic));
        if (source.pattern() != null) {
            for (String topic : clusterTopics) {
                if (!source.pattern().matcher(topic).matches()) continue;
                TopologyNode.Source other = matched.putIfAbsent(topic, source);
                if (other != null && other != source) {
                    throw new TopologyException("Topic " + topic + " matches the patterns " + other.pattern() + " and "
                            + source.pattern() + ", but only one source can read it. Make one of them narrower.");
                }
                topics.add(topic);
            }
        }
        return topics;
    }

    private String clusterName(String topic) {
        return blueprint.repartitionTopics().containsKey(topic)
                ? applicationId + "-" + topic : topic;
    }
}
