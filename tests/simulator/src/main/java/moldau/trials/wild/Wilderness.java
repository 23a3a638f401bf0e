package moldau.trials.wild;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.base.sim.Chance;
import moldau.state.cluster.ClusterImage;

/// All that a run of the shape `wild` or `old` adds to the usual clients and faults.
///
/// ```
///   start ──► topics ──► Ageing (if old) ──► the faults F93 to F98 ──► quiet ──► KeptTopic's audit ──► Desertion
/// ```
///
/// Each of its faults draws from a [Chance] of its own, so that a failure can be shrunk.
public final class Wilderness {
    /// With so many events in a tenth of a second, some setting has made nodes poll without a pause. That is allowed,
    /// but it is taken back at once, or the run would take minutes.
    private static final int BUSY_EVENTS = 5000;
    /// All leaps together stay below the time for which producers and offsets are kept.
    private static final long LEAPS_NANOS_MAX = TimeUnit.DAYS.toNanos(20);

    /// What the usual clients of the run use.
    ///
    /// @param topic is written by idempotent producers and read by `group`
    public record Usual(String topic, String group, List<String> transactionalIds) {}

    private final WildCluster cluster;
    private final Usual usual;
    private final boolean isOld;
    private final MemoryLedger memory;
    private final Crowds crowds;
    private final WildSettings settings;
    private final List<KeptTopic> kept;
    private final List<FaultyClient> faulty = new ArrayList<>();
    private Desertion desertion;
    private boolean hasAged;
    private boolean isReady;
    private boolean isQuiet;
    private long events;
    private long leapedNanos;

    public Wilderness(WildCluster cluster, Usual usual, boolean isOld) {
        this.cluster = cluster;
        this.usual = usual;
        this.isOld = isOld;
        this.memory = new MemoryLedger(cluster);
        this.crowds = new Crowds(cluster, memory::measure);
        this.settings = new WildSettings(cluster);
        this.kept = List.of(new KeptTopic(cluster, 0), new KeptTopic(cluster, 1));
        this.hasAged = !isOld;
        for (int id = 1; id <= cluster.brokers(); id++) {
            cluster.universe().host("n" + id).limitMemory(MemoryLedger.LIMIT);
        }
        cluster.universe().widenTurns();
    }

    /// Adds what the file of each node has.
    public static void settings(long seed, Map<String, String> into) {
        var chance = new Chance(seed, "wild files", 0);
        into.put("producer.id.expiration.ms", "" + Desertion.PRODUCERS_KEPT_MS);
        into.put("offsets.retention.minutes", "" + TimeUnit.DAYS.toMinutes(Desertion.OFFSETS_KEPT_DAYS));
        into.put("rsm.config.chunk.size", "" + (16 << 10));
        // Jobs that are due every few minutes or hours would otherwise never meet a request.
        for (String each : List.of("producer.id.expiration.check.interval.ms", "offsets.retention.check.interval.ms",
                "transaction.remove.expired.transaction.cleanup.interval.ms", "log.flush.offset.checkpoint.interval.ms",
                "replica.high.watermark.checkpoint.interval.ms", "unclean.leader.election.interval.ms",
                "metadata.log.max.snapshot.interval.ms", "share.coordinator.cold.partition.snapshot.interval.ms")) {
            into.put(each, "" + (Desertion.CHECK_EVERY_MS_MAX / 16 << chance.below(5)));
        }
        into.put("server.max.startup.time.ms", "" + TimeUnit.MINUTES.toMillis(1));
        if (chance.below(3) == 0) into.put("log.cleaner.io.max.bytes.per.second", "" + (50_000 << chance.below(4)));
        if (TlsListener.isIn(seed)) TlsListener.into(into);
    }

    /// How much a connection may have under way before its sender waits.
    public static int windowBytes(long seed) {
        return Crowds.isNarrow(seed) ? 8 << 10 : 64 << 10;
    }

    public void start() {
        var founder = new WireClient(cluster, "wild-topics");
        founder.start(() -> WildTopics.createOpen(cluster, founder, () -> kept.getFirst().create(founder,
                () -> kept.getLast().create(founder, () -> crowds.writeBacklog(founder, () -> {
                    cluster.universe().after(0, () -> founder.vanish(false));
                    if (isOld) age();
                    else begin();
                })))));
    }

    private void age() {
        var empty = new ArrayList<>(WildTopics.OPEN);
        for (KeptTopic each : kept) empty.add(each.name());
        new Ageing(cluster, usual.transactionalIds, empty).start(this::begin);
    }

    private void begin() {
        hasAged = true;
        isReady = true;
        kept.forEach(KeptTopic::start);
    }

    /// Whether the usual transactional ids may be used.
    public boolean hasAged() {
        return hasAged;
    }

    /// Whether all topics exist, so that the methods below may be called.
    public boolean isReady() {
        return isReady && cluster.image() instanceof ClusterImage image && image.topic(usual.topic) != null;
    }

    public void changeSettings(Chance chance, long lastsNanos) {
        settings.change(chance, lastsNanos);
    }

    public boolean changeFile(Chance chance) {
        return settings.changeFile(chance);
    }

    public void sendWrongNumbers(Chance chance, int number) {
        faulty.add(new FaultyClient(cluster, chance, number, cluster.image().topic(WildTopics.drawn(chance))));
        faulty.getLast().start();
    }

    public void sendCrowd(Chance chance, int number) {
        crowds.come(chance, number);
    }

    public void sendLargeBatch(Chance chance) {
        kept.getFirst().writeLargeBatch(chance);
    }

    /// Lets all clocks leap by a minute or by days, as if all machines had been suspended (F98).
    public boolean leap(Chance chance) {
        long nanos = TimeUnit.MINUTES.toNanos(1L << chance.below(15));
        if (leapedNanos + nanos > LEAPS_NANOS_MAX) return false;
        leapedNanos += nanos;
        cluster.universe().leap(nanos);
        return true;
    }

    /// Called ten times a second.
    public void look() {
        boolean isBusy = cluster.universe().events() - events > BUSY_EVENTS;
        events = cluster.universe().events();
        memory.look();
        if (desertion == null) settings.look(isQuiet || isBusy);
    }

    /// All faults have ended.
    public void quiet() {
        isQuiet = true;
        faulty.forEach(FaultyClient::vanish);
        crowds.vanish();
        kept.forEach(KeptTopic::quiet);
    }

    /// The usual clients have gone for good.
    public void desert() {
        kept.forEach(KeptTopic::vanish);
        memory.measure();
        desertion = new Desertion(cluster, memory, usual.topic, usual.group);
        desertion.start();
    }

    /// What keeps the run from being settled, or from ending once it is deserted; empty if nothing does.
    public String whatIsMissing() {
        if (desertion != null) return desertion.whatIsLeft();
        if (!isReady) return "the wild topics are not ready";
        String missing = settings.whatIsMissing();
        for (KeptTopic each : kept) if (missing.isEmpty()) missing = each.whatIsMissing();
        return missing;
    }
}
