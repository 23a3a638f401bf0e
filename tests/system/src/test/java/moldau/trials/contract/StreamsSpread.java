package moldau.trials.contract;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.ThreadMetadata;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/// Adds a second instance or thread to an application with several inputs, and notes how each input is shared.
final class StreamsSpread {
    private StreamsSpread() {}

    static void run(ContractRun run) {
        var partitions = new TreeMap<String, Integer>();
        for (int i = run.choose("topics", List.of(2, 3)); i > 0; i--) {
            partitions.put(run.name() + "in" + i, run.choose("partitions", List.of(2, 4, 6)));
        }
        partitions.forEach(run.cluster()::create);
        run.cluster().create(run.name() + "out", 1);
        int tasks = partitions.values().stream().mapToInt(each -> each).sum();
        boolean hasState = run.chance("state");
        var spy = new StreamsSpy();
        var instances = new ArrayList<KafkaStreams>();
        try {
            instances.add(start(run, topology(run, partitions.keySet(), hasState, spy)));
            awaitShares(run, instances, List.of(tasks));
            String second = run.choose("second", List.of("instance", "instance", "thread"));
            if (second.equals("thread")) instances.getFirst().addStreamThread();
            else instances.add(start(run, topology(run, partitions.keySet(), hasState, spy)));
            List<String> topics = awaitShares(run, instances, List.of(tasks / 2, tasks / 2));
            run.see("a second " + second + " gets half of each topic", partitions.keySet().stream()
                    .allMatch(each -> Collections.frequency(topics, each) * 2 == partitions.get(each)));
            run.see("calls of the shared serializer", spy.calls);
            run.see("removeStreamThread", instances.getLast().removeStreamThread().isPresent());
        } finally {
            instances.forEach(SpiedApplication::leave);
        }
    }

    private static Topology topology(ContractRun run, Set<String> inputs, boolean hasState, StreamsSpy spy) {
        var builder = new StreamsBuilder();
        Serde<String> text = spy.serde("shared");
        for (String each : inputs) {
            var stream = builder.stream(each, Consumed.with(text, text));
            if (hasState) stream.toTable(Materialized.as(Stores.inMemoryKeyValueStore(each + "-rows")));
            stream.to(run.name() + "out");
        }
        return builder.build();
    }

    private static KafkaStreams start(ContractRun run, Topology topology) {
        Properties settings = SpiedApplication.quickSettings(run);
        settings.putAll(Map.of("heartbeat.interval.ms", 100, "default.key.serde", Serdes.StringSerde.class,
                "default.value.serde", Serdes.StringSerde.class));
        var streams = new KafkaStreams(topology, settings);
        streams.start();
        return streams;
    }

    /// @return the topic of each task of one thread
    private static List<String> awaitShares(ContractRun run, List<KafkaStreams> instances, List<Integer> shares) {
        var threads = new ArrayList<ThreadMetadata>();
        run.await("the threads have " + shares + " tasks", () -> {
            threads.clear();
            instances.forEach(each -> threads.addAll(each.metadataForLocalThreads()));
            return instances.stream().allMatch(each -> each.state() == State.RUNNING)
                    && threads.stream().map(each -> each.activeTasks().size()).toList().equals(shares);
        });
        return threads.getFirst().activeTasks().stream().flatMap(each -> each.topicPartitions().stream())
                .map(TopicPartition::topic).toList();
    }
}
