package moldau.streams.twin;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.streams.twin.RuntimeStep.Row;

/// What a seed means for [RuntimeTwinTest]: a program, its settings, and what happens to it.
///
/// The plan leaves timing no say in the results. Apache's operators forget their stream time when their task restarts,
/// so a record is later than the grace period only if tasks restart at fixed points, its key has had a record since,
/// and nothing is cached. The order of two inputs is certain only if both are written before the application starts, or
/// one is committed before the other is written.
///
/// It is public because a [Twin] has a class loader of its own.
public final class RuntimePlan {
    public static final long MINUTE_MS = 60_000;
    /// Marks in the value of an event: it takes a moment, ends its thread, restarts its tasks, or is one of the last.
    public static final String SLOW = "~";
    public static final String CRASH = "!";
    public static final String RESTART = "?";
    public static final String LAST = "$";
    /// The mark of an event that no join gets. Its join window may have ended, and then only ours waits for a partner.
    public static final String UNJOINED = "^";
    static final int KEYS = 12;
    static final String EVENTS = "events";
    static final String TABLE = "table";
    static final String GLOBAL = "global";
    static final String EXPIRING = "expiring";

    private static final int INSTANCES = 3;

    /// A part of the program. Its results have its name before their keys.
    public enum Part {
        TOTALS, WINDOWS, SUPPRESSED, CLOSED_WINDOWS, SESSIONS, REPARTITIONED, REGROUPED, TABLE_JOIN, GLOBAL_JOIN,
        STREAM_JOIN, PUNCTUATORS, RETENTION
    }

    public final Set<Part> parts = EnumSet.noneOf(Part.class);
    public final long windowMs;
    public final long graceMs;
    public final boolean isHopping;
    /// Whether the source that retention overtakes continues at its end. `auto.offset.reset` mostly differs.
    public final boolean skipsToEnd;
    final int partitions;
    /// Whether instances come, go and crash while records are being processed.
    final boolean isMoving;
    final boolean isExactlyOnce;
    final int cacheBytes;
    final Map<String, String> settings = new TreeMap<>();
    final List<RuntimeStep> steps = new ArrayList<>();

    private final Random random;
    private final Set<Integer> running = new TreeSet<>();
    private long nowMs = 1_700_000_000_000L;
    private int number;

    RuntimePlan(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        isMoving = random.nextBoolean();
        isExactlyOnce = random.nextInt(3) < (isMoving ? 2 : 1);
        // Stores on disk have a segment for each minute then, and each is a database.
        boolean hasShortWindows = !isMoving && random.nextInt(4) == 0;
        partitions = hasShortWindows ? 1 : isMoving ? one(2, 3) : one(1, 2);
        windowMs = hasShortWindows ? MINUTE_MS / 2 : one(40, 90) * MINUTE_MS;
        graceMs = windowMs / one(1, 2);
        isHopping = random.nextBoolean();
        skipsToEnd = random.nextBoolean();
        cacheBytes = isMoving || random.nextBoolean() ? one(0, 1, 500, 4_000, 1 << 20) : 0;
        chooseParts(hasShortWindows);
        chooseSettings(hasShortWindows);
        chooseSteps();
    }

    @SafeVarargs
    private <T> T one(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void chooseParts(boolean hasShortWindows) {
        List<Part> all = new ArrayList<>(List.of(Part.values()));
        // Nobody sees whether a record of its repartition topic was processed twice.
        if (isMoving && !isExactlyOnce) all.remove(Part.REGROUPED);
        Collections.shuffle(all, random);
        parts.addAll(all.subList(0, hasShortWindows ? 1 : 2));
        if (hasShortWindows) parts.add(one(Part.WINDOWS, Part.SUPPRESSED, Part.SESSIONS));
        parts.add(one(Part.PUNCTUATORS, Part.GLOBAL_JOIN, Part.RETENTION));
    }

    private void chooseSettings(boolean hasShortWindows) {
        settings.put("processing.guarantee", isExactlyOnce ? "exactly_once_v2" : "at_least_once");
        settings.put("statestore.cache.max.bytes", "" + cacheBytes);
        settings.put("statestore.uncommitted.max.bytes", one("20000", "10000000"));
        settings.put("commit.interval.ms", hasShortWindows ? "1000" : one("100", "200", "500"));
        settings.put("dsl.store.suppliers.class", hasShortWindows || random.nextBoolean() ? "RocksDB" : "InMemory");
        settings.put("topology.optimization", one("all", "none"));
        settings.put("max.poll.records", one("20", "1000"));
        settings.put("num.stream.threads", isMoving ? one("1", "1", "2") : "1");
        settings.put("num.standby.replicas", one("0", "1"));
        settings.put("group.protocol", one("classic", "classic", "classic", "streams"));
        // Kafka Streams also applies this policy to repartition topics, and then skips their first records.
        boolean hasRepartitionTopic = parts.contains(Part.REPARTITIONED) || parts.contains(Part.REGROUPED);
        settings.put("auto.offset.reset", skipsToEnd || hasRepartitionTopic ? "earliest" : "latest");
        if (isClassic()) settings.put("heartbeat.interval.ms", "100");
    }

    private boolean isClassic() {
        return settings.get("group.protocol").equals("classic");
    }

    private void chooseSteps() {
        changeGlobalTable();
        history(300 + random.nextInt(700));
        start(0);
        if (isMoving) start(1);
        for (int round = 0; round < 2; round++) {
            if (random.nextBoolean()) changeGlobalTable();
            if (random.nextInt(3) == 0) changeTable();
            if (parts.contains(Part.RETENTION) && random.nextBoolean()) steps.add(new RuntimeStep.Overtake());
            if (isMoving && random.nextInt(4) > 0) move();
            else if (random.nextInt(3) > 0) restart();
            else write(events(100, ""));
        }
        nowMs += 10 * windowMs;
        List<Row> last = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) last.add(event("k" + key, nowMs, LAST));
        write(last);
        stopAll();
    }

    /// Hours of events and of changes to the table, in a few dozen bursts.
    private void history(int count) {
        List<Row> rows = new ArrayList<>();
        for (Row each : events(count, "")) {
            rows.add(each);
            // Times of events are even, so that no two inputs have the same.
            if (hasTable() && random.nextInt(8) == 0) rows.add(tableRow(each.timestampMs() + 1));
        }
        write(rows);
    }

    private List<Row> events(int count, String mark) {
        boolean mayBeTooLate = !isMoving && cacheBytes == 0;
        nowMs += graceMs;
        List<Row> rows = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < count; i++) {
            nowMs += 2 * random.nextLong(random.nextInt(40) == 0 ? 6 * MINUTE_MS : 200);
            boolean isLate = mayBeTooLate && random.nextInt(30) == 0;
            String key = "k" + random.nextInt(KEYS);
            boolean isTooLate = !seen.add(key) && isLate;
            long lateMs = isTooLate ? 5 * windowMs : random.nextInt(4) == 0 ? graceMs : 2;
            long behindMs = 2 * random.nextLong(lateMs / 2);
            rows.add(event(key, nowMs - behindMs, (behindMs > joinMs() ? UNJOINED : "") + mark));
        }
        return rows;
    }

    public long joinMs() {
        return windowMs / 8;
    }

    private Row event(String key, long timestampMs, String mark) {
        return new Row(EVENTS, key, timestampMs + ":" + number++ + ":" + mark, timestampMs);
    }

    private Row tableRow(long timestampMs) {
        String value = random.nextInt(6) == 0 ? null : timestampMs + ":" + number++ + ":";
        return new Row(TABLE, "k" + random.nextInt(KEYS), value, timestampMs);
    }

    boolean hasTable() {
        return parts.contains(Part.TABLE_JOIN) || parts.contains(Part.REGROUPED);
    }

    private void write(List<Row> rows) {
        if (!isMoving && !running.isEmpty()) steps.add(new RuntimeStep.AwaitCommits());
        if (random.nextInt(5) == 0) steps.add(new RuntimeStep.Abort(rows.subList(0, Math.min(rows.size(), 30))));
        steps.add(new RuntimeStep.Write(rows));
    }

    private void changeTable() {
        if (!hasTable()) return;
        steps.add(new RuntimeStep.AwaitCommits());
        write(List.of(tableRow(nowMs + 1), tableRow(nowMs + 1), tableRow(nowMs + 1)));
        steps.add(new RuntimeStep.AwaitCommits());
    }

    /// Its values have no time that the program's timestamp extractor could read.
    private void changeGlobalTable() {
        if (!parts.contains(Part.GLOBAL_JOIN)) return;
        if (!running.isEmpty()) steps.add(new RuntimeStep.AwaitCommits());
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            String key = random.nextInt(15) == 0 ? null : "k" + random.nextInt(KEYS);
            rows.add(new Row(GLOBAL, key, random.nextInt(6) == 0 ? null : "name" + number++, nowMs));
        }
        steps.add(new RuntimeStep.Write(rows));
        steps.add(new RuntimeStep.AwaitGlobalTable("version" + number++));
    }

    /// An instance comes or goes in the middle of some events.
    private void move() {
        List<Row> rows = events(120, SLOW);
        if (isExactlyOnce && random.nextBoolean()) {
            int index = random.nextInt(rows.size());
            String mark = one(CRASH, RESTART, RESTART);
            rows.set(index, event(rows.get(index).key(), rows.get(index).timestampMs(), mark));
            // Kafka Streams waits for the session of a thread that it has replaced.
            if (mark.equals(CRASH) && isClassic()) settings.put("session.timeout.ms", "6000");
        }
        steps.add(new RuntimeStep.AwaitCommits());
        write(rows);
        int instance = random.nextInt(INSTANCES);
        if (running.contains(instance)) {
            stop(instance);
            if (running.isEmpty() || random.nextBoolean()) start(instance);
        } else {
            start(instance);
        }
    }

    /// The application is down for hours.
    private void restart() {
        stopAll();
        changeGlobalTable();
        history(100 + random.nextInt(200));
        if (parts.contains(Part.RETENTION)) steps.add(new RuntimeStep.Overtake());
        start(isMoving ? random.nextInt(INSTANCES) : 0);
    }

    private void start(int instance) {
        running.add(instance);
        steps.add(new RuntimeStep.Start(instance));
    }

    private void stop(int instance) {
        running.remove(instance);
        steps.add(new RuntimeStep.Stop(instance, random.nextInt(3) == 0));
    }

    private void stopAll() {
        steps.add(new RuntimeStep.AwaitCommits());
        List.copyOf(running).forEach(this::stop);
    }

    @Override
    public String toString() {
        return parts + " on " + partitions + " partitions, windows of " + windowMs + " ms with a grace period of "
                + graceMs + " ms, " + settings + ", " + steps;
    }
}
