package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ConfigOp;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.SchemaStore;
import moldau.trials.operator.Workplace.Said;
import moldau.trials.past.ClusterPast;
import moldau.trials.past.PastRecord;
import moldau.trials.past.PastTrait;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// The other half of a seed: the operator backs up, restores, undeletes and moves one application, which has
/// transactions, a compacted table, a queue and schemas. Wherever it arrives, it must find all its work done once.
final class ApplicationRun {
    private static final int STEPS = 12;
    private static final List<String> TOPICS = List.of(ExactlyOnceLoad.LEDGER, ExactlyOnceLoad.TABLE, QueueLoad.TOPIC);
    private static final String FOR_A_DAY = "delete.retention.ms=86400000";

    private final Workplace at;
    private final ExactlyOnceLoad ledger;
    private final QueueLoad queue;
    private final List<Saved> backups = new ArrayList<>();
    /// The id of each subject's schema.
    private final Map<String, Integer> schemas = new TreeMap<>();
    /// Where the application runs. The other cluster is empty between the steps.
    private OperatedSite home;
    private int moves;

    /// What a backup must hold: between `least` and `most` transactions, and exactly these jobs and schemas.
    private record Saved(String location, String id, long least, long most, SortedMap<Long, Integer> jobs,
            Map<String, Integer> schemas) {}

    ApplicationRun(Workplace at) {
        this.at = at;
        this.ledger = new ExactlyOnceLoad(at);
        this.queue = new QueueLoad(at);
        this.home = at.sites.getFirst();
    }

    /// The table and the queue have been in use for years, and are empty. The ledger is new, because the group's offset
    /// in it counts the transactions.
    static void age(ClusterPast past, int replicas) {
        past.add(ExactlyOnceLoad.TABLE, 1, replicas, Map.of("cleanup.policy", "compact"),
                Set.of(PastTrait.COMPACTED, PastTrait.EXPIRED), PastRecord.Author.UNIQUE);
        past.add(QueueLoad.TOPIC, 1, replicas, Map.of(), Set.of(PastTrait.EXPIRED), PastRecord.Author.UNIQUE);
    }

    void run() {
        ledger.create(home);
        if (!home.has(QueueLoad.TOPIC)) at.must(home, "topic", "create", QueueLoad.TOPIC, "-p", "1");
        pass(100);
        queue.create(home);
        work();
        List<Runnable> steps = List.of(this::work, this::work, this::erase, this::erase, this::register, this::backUp,
                this::backUp, this::backUp, this::recover, this::undelete, this::move);
        for (int i = 0; i < STEPS; i++) {
            at.oneOf(steps).run();
            pass(200);
            assertEquals(ledger.committed, ExactlyOnceLoad.check(home), "the transactions at " + home);
        }
    }

    private void pass(long ms) {
        at.universe.run(ms * Workplace.MILLI);
    }

    private void work() {
        at.story.add("at " + home + ": the application works");
        ledger.during(8, 100, () -> {
            for (int i = 0; i < 6; i++) assertEquals(Errors.NONE, queue.add(home, at.oneIn(4)));
            queue.work(home, queue.open);
        });
    }

    /// Tombstones and markers are kept only briefly for a while, and nothing in the settings shows it afterwards.
    private void erase() {
        at.must(home, "topic", "alter", ExactlyOnceLoad.TABLE, "-c", "delete.retention.ms=100");
        ledger.during(20, 200, () -> pass(3_000));
        at.must(home, "topic", "alter", ExactlyOnceLoad.TABLE, "-c", FOR_A_DAY);
    }

    private void register() {
        String name = "r" + at.wallMs();
        try {
            Path file = Files.writeString(at.files.resolve("schema.avsc"),
                    "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[]}");
            at.must(home, "schema", "add", name, file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int id = schemasAt(home).get(name);
        assertFalse(schemas.containsValue(id), "schema id " + id + " is given out again");
        schemas.put(name, id);
    }

    private static Map<String, Integer> schemasAt(OperatedSite site) {
        return new SchemaStore(() -> site.admin).current().all()
                .collect(Collectors.toMap(SubjectVersion::subject, SubjectVersion::id));
    }

    /// A slow bucket lets compaction overtake the backup.
    private void backUp() {
        String location = "s3://backups/move-" + moves;
        var slowUploads = new AtomicInteger(at.oneIn(3) ? 4 : 0);
        long least = ledger.committed;
        var id = new AtomicReference<String>();
        ledger.during(30, slowUploads.get() > 0 ? 150 : 0, () -> {
            at.bucket.beforeEachUse(key -> {
                if (key.contains("records/") && slowUploads.getAndDecrement() > 0) pass(1_200);
            });
            at.universe.run(at.chance.below(10 * Workplace.MILLI));
            id.set(at.must(home, "backup", location, "--allow-unencrypted").out().split(" ")[2]);
            at.bucket.beforeEachUse(_ -> {});
        });
        backups.add(new Saved(
                location, id.get(), least, ledger.committed, new TreeMap<>(queue.open), Map.copyOf(schemas)));
        restore(backups.getLast());
        wipe(at.otherThan(home));
    }

    /// @return the jobs that are open there afterwards
    private SortedMap<Long, Integer> restore(Saved saved) {
        OperatedSite away = at.otherThan(home);
        Said said = at.oneIn(3) ? at.must(away, "restore", saved.location, "--backup", saved.id, "--topics", ".*")
                : at.must(away, "restore", saved.location, "--backup", saved.id, "--cluster-state");
        if (said.err().contains("aborted at the end")) at.saw("a backup met an open transaction");
        pass(100);
        long count = ExactlyOnceLoad.check(away);
        assertTrue(count >= saved.least && count <= saved.most, count + " transactions in " + saved);
        assertEquals(saved.schemas, schemasAt(away));
        var jobs = new TreeMap<>(saved.jobs);
        queue.work(away, jobs);
        return jobs;
    }

    /// The cluster is lost, and the application goes on from a backup.
    private void recover() {
        if (backups.isEmpty()) return;
        Saved saved = at.oneOf(backups);
        queue.open.clear();
        queue.open.putAll(restore(saved));
        schemas.clear();
        schemas.putAll(saved.schemas);
        changeHome();
        at.saw("an application went on from a backup");
    }

    private void undelete() {
        String topic = at.oneOf(TOPICS);
        ledger.during(10, 0, () -> {
            at.universe.run(at.chance.below(10 * Workplace.MILLI));
            at.must(home, "topic", "delete", topic, "--yes");
            pass(100);
            at.must(home, "topic", "undelete", topic);
        });
        // The markers of a transaction wait until the brokers have confirmed the deletion.
        pass(3_000);
    }

    private void move() {
        OperatedSite away = at.otherThan(home);
        ledger.during(10, 100, () -> {
            at.must(away, "mirror", "create", "move", "--from", home.at(OperatedSite.OPEN_PORT));
            pass(4_000);
        });
        if (at.oneIn(2)) fallBehind(away);
        work();
        if (at.oneIn(3)) {
            pass(7_000);
            at.must(away, "mirror", "verify", "move");
            at.must(away, "mirror", "failover", "move", "--yes");
        } else {
            at.must(away, "mirror", "promote", "move", "--still", "500ms", "--timeout", "60s", "--fence-source");
            assertEquals(Errors.POLICY_VIOLATION, queue.add(home, false), "the source takes records");
        }
        at.must(away, "mirror", "delete", "move");
        assertEquals(ledger.committed, ExactlyOnceLoad.check(away), "the transactions at " + away);
        assertEquals(schemas, schemasAt(away));
        queue.work(away, queue.open);
        changeHome();
        at.saw("an application was moved");
    }

    /// The mirror misses tombstones without ever seeing a short retention. If it stops, the table is copied again.
    private void fallBehind(OperatedSite away) {
        at.must(away, "mirror", "pause", "move");
        erase();
        at.run(away, List.of("mirror", "resume", "move"));
        pass(3_000);
        if (!at.run(away, List.of("mirror", "status", "move")).out().contains("delete.retention.ms")) return;
        at.must(away, "topic", "delete", ExactlyOnceLoad.TABLE, "--yes", "--purge");
        pass(7_000);
        at.saw("a mirror missed a tombstone");
    }

    private void changeHome() {
        wipe(home);
        home = at.otherThan(home);
        moves++;
        ledger.startAt(home);
    }

    private void wipe(OperatedSite site) {
        for (MetadataResponse.Topic each : site.admin.topics().list()) {
            if (!each.isInternal()) at.must(site, "topic", "delete", each.name(), "--yes", "--purge");
        }
        site.admin.configs().alter(AdminConfigs.GROUP, QueueLoad.GROUP,
                List.of(new ConfigOp(QueueLoad.DELAY, ConfigOp.DELETE, null)));
        pass(500);
    }
}
