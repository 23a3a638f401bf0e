package moldau.trials.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.tier.S3Server;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// A month of a node's life in ten minutes. All intervals are seconds, and remote storage, scheduled backups, the
/// balancer, the console, the REST proxy, the registry and JMX are on. In each round some [Tenant]s come and go. After
/// the last round, the process must hold no more than after the second.
///
/// It runs only when it is named: `.ci/test system MonthOfUse`. `-Dmonth.minutes=3` changes its length.
class MonthOfUse {
    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("month.minutes", 10));
    private static final int ROUNDS_MIN = 5;
    private static final int TENANTS_PER_ROUND = 8;
    /// The node's watch looks every ten seconds, and so lets go of what has left.
    private static final Duration QUIET = Duration.ofSeconds(11);

    private static final String SETTINGS = """
            sasl.enabled.mechanisms=SCRAM-SHA-256
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT
            listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config=\
            org.apache.kafka.common.security.scram.ScramLoginModule required;
            auto.create.topics.enable=false
            moldau.metrics.open=true
            transaction.state.log.num.partitions=2
            share.coordinator.state.topic.num.partitions=2
            remote.log.storage.system.enable=true
            rlmm.config.remote.log.metadata.topic.num.partitions=2
            rlmm.config.remote.log.metadata.topic.replication.factor=1
            rlmm.config.remote.log.metadata.topic.min.isr=1
            remote.log.manager.task.interval.ms=500
            moldau.remote.cache.bytes=1048576
            moldau.backup.allow.unencrypted=true
            moldau.backup.to=s3://tier/backups
            moldau.backup.interval.ms=4000
            moldau.backup.keep=2
            moldau.balance=act
            moldau.balance.delay.ms=1000
            moldau.scrub.interval.ms=5000
            moldau.warnings.topic=warnings
            log.initial.task.delay.ms=0
            log.retention.check.interval.ms=500
            log.cleaner.backoff.ms=1000
            log.segment.delete.delay.ms=500
            log.flush.offset.checkpoint.interval.ms=2000
            leader.imbalance.check.interval.seconds=2
            metadata.log.max.snapshot.interval.ms=5000
            metadata.max.retention.ms=10000
            max.incremental.fetch.session.cache.slots=16
            offsets.retention.minutes=1
            offsets.retention.check.interval.ms=1000
            producer.id.expiration.ms=10000
            producer.id.expiration.check.interval.ms=1000
            transactional.id.expiration.ms=10000
            transaction.remove.expired.transaction.cleanup.interval.ms=1000
            transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
            group.consumer.min.heartbeat.interval.ms=500
            group.consumer.heartbeat.interval.ms=500
            group.share.min.heartbeat.interval.ms=500
            group.share.heartbeat.interval.ms=500
            group.share.min.record.lock.duration.ms=1000
            group.share.record.lock.duration.ms=3000
            """;

    /// @param margin by how much it may grow: pools of threads and buffers follow the last burst, and the JVM makes
    ///     classes for lambdas and method handles when a rare path first runs
    private record Measure(String name, ToDoubleFunction<Footprint> value, double margin) {}

    private static final List<Measure> MEASURES = List.of(
            new Measure("heap MB", it -> it.process().heapMegabytes(), 2),
            new Measure("classes", Footprint::classes, 150),
            new Measure("threads", it -> it.process().threads(), 8),
            new Measure("native MB", Footprint::nativeMegabytes, 8),
            new Measure("resident MB", it -> it.process().residentMegabytes(), 24),
            new Measure("open files", it -> it.process().files(), 12));

    /// Classes that fill up for a time that no setting shortens. Their instances are counted from that time on.
    private static final Map<String, Duration> FILLING = Map.of(
            "moldau.base.metrics.HistogramSnapshot", Duration.ofMinutes(4),
            "moldau.server.watch.Findings$Past", Duration.ofHours(1),
            "moldau.history.Measured", Duration.ofMinutes(10),
            "moldau.client.net.Leaders$Topic", Duration.ofMinutes(10));

    /// The instances that each tenant leaves by design. The REST proxy's producer keeps the sequence number of each
    /// partition for its whole life, and a topic's id for some minutes. A broker with remote storage keeps the ids of
    /// the last 10,000 deleted topics.
    private static final Map<String, Integer> LEFT_BY_TENANT = Map.of(
            "moldau.client.TopicPartition", 1,
            "moldau.client.engine.producer.BatchQueue", 1,
            "moldau.client.engine.producer.Partitioning$Sticky", 1,
            "moldau.wire.Uuid", 3);

    /// After a failure it has the node's log, and each round's histogram of objects.
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    private final int saslPort = FreePort.next();
    private final int restPort = FreePort.next();
    private final int consolePort = FreePort.next();
    private final List<Footprint> rounds = new ArrayList<>();

    @Test
    @Timeout(value = 2, unit = TimeUnit.DAYS)
    void leavesNothingBehind() throws Exception {
        try (var s3 = new S3Server(home.resolve("s3")); NodeProcess node = NodeProcess.in(home)) {
            // The whole heap is resident from the start, so that the resident size shows what lies outside it.
            node.withJvmOption("-Xms256m", "-XX:+AlwaysPreTouch", "-XX:NativeMemoryTracking=summary",
                    "-Dcom.sun.management.jmxremote").start(settings(node, s3));
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
                    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                run(node, new Tenant.Site(admin, http, saslPort, restPort, consolePort));
            } finally {
                System.out.println(table());
            }
            assertEquals(List.of(), node.latestErrors());
        }
        assertEquals(List.of(), leaks(), "see " + home);
    }

    private String[] settings(NodeProcess node, S3Server s3) throws Exception {
        var lines = new ArrayList<>(SETTINGS.lines().toList());
        var bucket = new ArrayList<String>();
        s3.settings().forEach((key, value) -> {
            lines.add(key + "=" + value);
            if (key.startsWith("rsm.config.storage.")) bucket.add(key.replace("rsm.config.", "") + "=" + value);
        });
        lines.add("moldau.backup.store.config=" + Files.write(home.resolve("bucket.properties"), bucket));
        lines.add("log.dirs=" + home.resolve("disk-1") + "," + home.resolve("disk-2"));
        lines.add("listeners=PLAINTEXT://" + node.bootstrap() + ",SASL_PLAINTEXT://127.0.0.1:" + saslPort
                + ",CONTROLLER://127.0.0.1:" + node.controllerPort());
        lines.add("moldau.http.listeners=http://127.0.0.1:" + consolePort);
        lines.add("moldau.rest.listeners=http://127.0.0.1:" + restPort);
        return lines.toArray(String[]::new);
    }

    /// Under a default quota, the node measures each client id by itself. It keeps the figures for an hour, which no
    /// setting shortens, or until the quota is removed.
    ///
    /// @param bytesPerSecond null removes the quota
    private static void limitEveryClient(Admin admin, Double bytesPerSecond) throws Exception {
        var everybody = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(everybody, List.of(
                new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond),
                new ClientQuotaAlteration.Op("consumer_byte_rate", bytesPerSecond))))).all().get();
    }

    private void run(NodeProcess node, Tenant.Site site) throws Exception {
        long beganNanos = System.nanoTime();
        while (rounds.size() < ROUNDS_MIN || System.nanoTime() - beganNanos < LENGTH.toNanos()) {
            round(site);
            long backupsBefore = backups(node);
            Tenant.await("a backup", () -> backups(node) > backupsBefore);
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
            rounds.add(Footprint.of(seconds, node.pid(), home.resolve("round-" + (rounds.size() + 1))));
        }
    }

    private String table() {
        var table = new StringBuilder("round  seconds");
        for (Measure each : MEASURES) table.append("%13s".formatted(each.name));
        for (int i = 0; i < rounds.size(); i++) {
            table.append("%n%5d %8d".formatted(i + 1, rounds.get(i).process().seconds()));
            for (Measure each : MEASURES) {
                table.append(String.format(Locale.ROOT, "%13.1f", each.value.applyAsDouble(rounds.get(i))));
            }
        }
        return table.toString();
    }

    private static long backups(NodeProcess node) throws Exception {
        return node.text().lines().filter(each -> each.contains("Wrote backup")).count();
    }

    private void round(Tenant.Site site) throws Exception {
        int first = rounds.size() * TENANTS_PER_ROUND;
        List<Callable<Void>> visits = IntStream.range(first, first + TENANTS_PER_ROUND).mapToObj(
                number -> (Callable<Void>) () -> {
                    var tenant = new Tenant(site, number);
                    tenant.work();
                    tenant.leave();
                    return null;
                }).toList();
        limitEveryClient(site.admin(), 1e9);
        try (var threads = Executors.newCachedThreadPool()) {
            for (Future<Void> each : threads.invokeAll(visits)) each.get();
        }
        limitEveryClient(site.admin(), null);
        Tenant.await("the groups to expire", () -> site.admin().listGroups().all().get().isEmpty());
        Thread.sleep(QUIET);
    }

    private List<String> leaks() {
        var leaks = new ArrayList<String>();
        Footprint second = rounds.get(1);
        Footprint last = rounds.getLast();
        for (Measure each : MEASURES) {
            double growth = each.value.applyAsDouble(last) - each.value.applyAsDouble(second);
            if (growth > each.margin) leaks.add(String.format(Locale.ROOT, "%s: %.1f more", each.name, growth));
        }
        // A few objects for each tenant vanish in the margin of the heap, and still add up in a year.
        for (String type : last.objects().keySet()) {
            if (type.startsWith("moldau.") && keepsGrowing(type)) {
                leaks.add(type + ": " + last.growth(type, second) + " more");
            }
        }
        return leaks.stream().sorted().toList();
    }

    /// Whether it grows from each of the first two rounds to each of the last two, so that neither one round's burst
    /// counts, nor a cache that is emptied now and then.
    private boolean keepsGrowing(String type) {
        long filledSeconds = FILLING.getOrDefault(type, Duration.ZERO).toSeconds();
        int first = 1;
        while (first < rounds.size() && rounds.get(first).process().seconds() < filledSeconds) first++;
        int last = rounds.size() - 1;
        return last - first >= 3 && grows(type, first, last) && grows(type, first, last - 1)
                && grows(type, first + 1, last) && grows(type, first + 1, last - 1);
    }

    private boolean grows(String type, int fromRound, int toRound) {
        int tenants = (toRound - fromRound) * TENANTS_PER_ROUND;
        int byDesign = tenants * LEFT_BY_TENANT.getOrDefault(type, 0);
        return rounds.get(toRound).growth(type, rounds.get(fromRound)) - byDesign >= tenants / 2;
    }
}
