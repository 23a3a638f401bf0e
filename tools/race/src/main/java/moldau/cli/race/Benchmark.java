package moldau.cli.race;

import java.util.List;
import java.util.stream.Stream;

/// One benchmark: a workload, the component that is compared, and the metric.
///
/// @param id its name for `--only`
/// @param count the number of records, requests or other units in one round with `--quick`
/// @param load the workload's kind and parameters, as `KafkaLoads` takes them
record Benchmark(String id, Rival rival, String name, Unit unit, int count, List<String> load) {
    /// The component that Moldau's is compared with. Everything else is the same on both sides.
    enum Rival {
        /// Compares the brokers, with Apache's client on both.
        BROKER("Broker", "Apache Kafka"),
        /// Compares Moldau with RabbitMQ, each with its usual client.
        RABBIT("Queues", "RabbitMQ"),
        /// Compares the client libraries, both against a Moldau broker.
        CLIENT("Client", "kafka-clients"),
        /// Compares our client with librdkafka, which is set to make the same checks but passes bytes instead of
        /// strings.
        LIBRDKAFKA("Client beside librdkafka", "librdkafka"),
        STREAMS("Streams", "Kafka Streams");

        final String section;
        final String peer;

        Rival(String section, String peer) {
            this.section = section;
            this.peer = peer;
        }
    }

    enum Unit {
        RECORD("µs of CPU per record", 1e3),
        REQUEST("µs of CPU per request", 1e3),
        JOB("µs of CPU per job", 1e3),
        TRANSACTION("ms of CPU per transaction", 1e6),
        PARTITION("ms of CPU per partition", 1e6),
        /// A latency, which the workload measures itself instead of using the CPU meter.
        P99("ms, 99th percentile", Double.NaN);

        final String text;
        final double nanos;

        Unit(String text, double nanos) {
            this.text = text;
            this.nanos = nanos;
        }
    }

    /// The workload parameter that selects the TLS listener.
    static final String TLS = "security.protocol=SSL";

    private static final String KB = "bytes=1024 partitions=6";
    private static final String SMALL = "bytes=100 partitions=6 keys=yes";
    private static final String JOBS = "bytes=1024 partitions=1";

    private static final List<Benchmark> LISTED = List.of(
            of("broker-produce-16k", Rival.BROKER, "produce 1 KB records in batches of 16 KB", Unit.RECORD, 100_000,
                    "produce " + KB),
            of("broker-produce-256k", Rival.BROKER, "produce in batches of 256 KB", Unit.RECORD, 200_000,
                    "produce batch.size=262144 linger.ms=20 " + KB),
            of("broker-fetch", Rival.BROKER, "fetch 1 KB records, 1 MB per partition", Unit.RECORD, 600_000,
                    "consume stored=100000 " + KB),
            of("broker-ping-pong", Rival.BROKER, "ping-pong of 100 B, 16 producers", Unit.REQUEST, 10_000,
                    "ping-pong bytes=100 producers=16"),
            of("broker-tls-produce", Rival.BROKER, "produce with TLS, batches of 16 KB", Unit.RECORD, 60_000,
                    "produce " + KB + " " + TLS),
            of("broker-tls-fetch", Rival.BROKER, "fetch with TLS", Unit.RECORD, 200_000,
                    "consume stored=50000 " + KB + " " + TLS),
            of("broker-transactions", Rival.BROKER, "transactions over 10 partitions", Unit.TRANSACTION, 200,
                    "transact bytes=100 partitions=10"),
            of("broker-queue", Rival.BROKER, "a queue of 1 KB jobs, as a share group", Unit.JOB, 50_000,
                    "queue " + JOBS),
            of("broker-latency", Rival.BROKER, "producer to consumer, 1,000 records/s", Unit.P99, 1000, "latency"),
            of("rabbit-queue", Rival.RABBIT, "a queue of 1 KB jobs, against a quorum queue", Unit.JOB, 20_000,
                    "queue " + JOBS),
            of("client-produce-100", Rival.CLIENT, "producer, keyed strings of 100 B", Unit.RECORD, 1_000_000,
                    "produce " + SMALL),
            of("client-produce-1k", Rival.CLIENT, "producer, strings of 1 KB", Unit.RECORD, 150_000, "produce " + KB),
            of("client-consume-100", Rival.CLIENT, "consumer, keyed strings of 100 B", Unit.RECORD, 3_000_000,
                    "consume stored=1000000 " + SMALL),
            of("client-consume-1k", Rival.CLIENT, "consumer, strings of 1 KB", Unit.RECORD, 600_000,
                    "consume stored=100000 " + KB),
            of("streams-filter", Rival.STREAMS, "filter", Unit.RECORD, 600_000, "stream program=filter"),
            of("streams-join", Rival.STREAMS, "join with a table", Unit.RECORD, 300_000, "stream program=join"),
            of("streams-windows", Rival.STREAMS, "count in windows", Unit.RECORD, 300_000, "stream program=windows"),
            of("streams-sessions", Rival.STREAMS, "count in sessions", Unit.RECORD, 150_000, "stream program=sessions"),
            of("streams-latency", Rival.STREAMS, "input to output, 1,000 records/s", Unit.P99, 1000,
                    "latency program=filter"),
            // This benchmark runs last, because deleting so many partitions keeps a broker busy for a long time.
            of("broker-partitions", Rival.BROKER, "create a partition and write to it", Unit.PARTITION, 200,
                    "partitions"));

    /// All benchmarks: those listed above, and a librdkafka variant of each client benchmark.
    static final List<Benchmark> ALL = Stream.concat(LISTED.stream(), LISTED.stream()
            .filter(each -> each.rival == Rival.CLIENT)
            .map(each -> new Benchmark(each.id.replace("client", "librdkafka"),
                    Rival.LIBRDKAFKA, each.name, each.unit, each.count, each.load))).toList();

    private static Benchmark of(String id, Rival rival, String name, Unit unit, int count, String load) {
        return new Benchmark(id, rival, name, unit, count, List.of(load.split(" ")));
    }
}
