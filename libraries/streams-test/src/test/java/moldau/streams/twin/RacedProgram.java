package moldau.streams.twin;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/// One side of [StreamsRaceTest], as a process of its own: `LOAD INPUT OUTPUT RECORDS SETTING=VALUE...`. It prints
/// the nanoseconds of CPU that a record took once a third of them were through, and its peak of memory in bytes.
public final class RacedProgram {
    private static final int STORES = 60;

    private final CountDownLatch warm = new CountDownLatch(1);
    private final CountDownLatch done = new CountDownLatch(1);
    private final long records;
    private long seen;

    private RacedProgram(long records) {
        this.records = records;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Properties settings = new Properties();
        settings.load(new StringReader(String.join("\n", List.of(args).subList(4, args.length))));
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        RacedProgram program = new RacedProgram(Long.parseLong(args[3]));
        KafkaStreams streams = new KafkaStreams(program.build(args[0], args[1], args[2]).build(), settings);
        streams.setStateListener((now, before) -> {
            if (now == KafkaStreams.State.ERROR) Runtime.getRuntime().halt(1);
        });
        streams.start();
        program.warm.await();
        Duration before = cpu();
        program.done.await();
        long nanos = cpu().minus(before).toNanos() / (program.records - program.records / 3);
        streams.metrics().forEach((name, metric) -> {
            if (name.group().equals("stream-memory-metrics")) System.err.println(name.name() + " "
                    + metric.metricValue());
        });
        streams.close();
        System.out.println(nanos + " " + peakBytes());
        System.exit(0);
    }

    private StreamsBuilder build(String load, String input, String output) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> views = builder.<String, String>stream(input).peek((user, page) -> count());
        KStream<String, String> results = switch (load) {
            case "filter" -> views.filter((user, page) -> !page.startsWith("bot"));
            case "count" -> views.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10))).count()
                    .toStream((window, count) -> window.key()).mapValues(count -> String.valueOf(count));
            case "session" -> views.groupByKey()
                    .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofSeconds(30))).count()
                    .toStream((session, count) -> session.key()).mapValues(count -> String.valueOf(count));
            case "join" -> views.join(builder.<String, String>table("users", Materialized.as("users")),
                    (page, user) -> page + user);
            case "stores" -> {
                List<String> names = new ArrayList<>();
                for (int i = 0; i < STORES; i++) {
                    names.add("store-" + i);
                    builder.addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(names.get(i)),
                            Serdes.Long(), Serdes.String()).withCachingEnabled());
                }
                yield views.process(Hoarding::new, names.toArray(String[]::new));
            }
            default -> throw new IllegalArgumentException(load + " is no load: filter, count, session, join, stores");
        };
        results.to(output);
        return builder;
    }

    private void count() {
        if (++seen == records / 3) warm.countDown();
        if (seen == records) done.countDown();
    }

    /// Keeps each record, made longer, in one of the stores, and looks an earlier one up.
    private static final class Hoarding implements Processor<String, String, String, String> {
        private static final long SCATTER = 0x9E3779B97F4A7C15L;

        private final List<KeyValueStore<Long, String>> stores = new ArrayList<>();
        private long count;

        @Override
        public void init(ProcessorContext<String, String> context) {
            for (int i = 0; i < STORES; i++) stores.add(context.getStateStore("store-" + i));
        }

        @Override
        public void process(Record<String, String> view) {
            stores.get((int) (count % STORES)).put(count * SCATTER, view.value().repeat(30));
            long earlier = Math.floorMod(count * SCATTER, ++count);
            if (stores.get((int) (earlier % STORES)).get(earlier * SCATTER) == null) {
                throw new IllegalStateException("Record " + earlier + " is lost");
            }
        }
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static long peakBytes() throws IOException {
        String line = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(each -> each.startsWith("VmHWM")).findFirst().orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", "")) << 10;
    }
}
