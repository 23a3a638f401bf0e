package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.backup.BackupStore;
import moldau.backup.Manifest;
import moldau.base.objectstore.KeyRing;
import moldau.trials.operator.Workplace.Said;

/// The operator backs one cluster up into its own location, and prunes it. Uploads fail, and files get damaged.
final class BackupSteps {
    final OperatedSite site;
    final String location;
    /// The oldest first.
    final List<BackupModel> backups = new ArrayList<>();
    /// The keys of the files that were damaged.
    final Set<String> damaged = new HashSet<>();

    private final Workplace at;
    private final String prefix;
    private final BackupStore store;

    BackupSteps(Workplace at, OperatedSite site) {
        this.at = at;
        this.site = site;
        this.location = "s3://backups/" + site;
        this.prefix = site + "/";
        this.store = new BackupStore(at.bucket, prefix, location, KeyRing.NONE);
    }

    void backUp() {
        String topics = at.oneIn(2) ? BackupModel.ALL : at.oneOf(List.of("orders", "payments", "orders.*|audit"));
        int keep = at.oneIn(2) ? 0 : 1 + at.chance.below(2);
        boolean isFull = at.oneIn(8) || looksErased(topics) && at.oneIn(2);
        var words = new ArrayList<>(List.of("backup", location, "--allow-unencrypted"));
        if (!topics.equals(BackupModel.ALL)) words.addAll(List.of("--topics", topics));
        if (keep > 0) words.addAll(List.of("--keep", "" + keep));
        if (isFull) words.add("--full");
        boolean isRefused = !isFull && looksErased(topics);
        boolean isLimited = at.oneIn(5);
        if (!isRefused && !isLimited && at.oneIn(4)) {
            failAndResume(words, topics, keep);
            return;
        }
        SiteModel before = site.model.copy();
        Said said = at.underLoad((_, _) -> true, 3,
                () -> isLimited ? at.runLimited(site, words) : at.run(site, words));
        if (isRefused) assertFalse(said.succeeded(), "a cluster without its topics has gone on in the location");
        else assertTrue(said.succeeded() || isLimited, "the backup has failed without a reason");
        if (said.succeeded()) written(before, topics, keep);
        if (isLimited) at.saw(said.succeeded() ? "a limited user backed up" : "a limited user could not back up");
        checkLocation();
    }

    /// Whether none of the topics of the last backup exists.
    private boolean looksErased(String topics) {
        if (backups.isEmpty()) return false;
        BackupModel last = backups.reversed().stream().filter(each -> each.topics().equals(topics)).findFirst()
                .orElse(backups.getLast());
        return !last.originals().isEmpty()
                && last.originals().values().stream().noneMatch(site.model.topics::containsValue);
    }

    /// One upload fails. The same command must then succeed, and upload no file that the first attempt has finished.
    private void failAndResume(List<String> words, String topics, int keep) {
        List<String> old = at.bucket.keys(prefix + "records/");
        // The first two uploads take the lock.
        var uploadsLeft = new AtomicInteger(3 + at.chance.below(3));
        at.bucket.refuse(_ -> uploadsLeft.decrementAndGet() == 0);
        Said first = at.run(site, words);
        at.bucket.refuse(_ -> false);
        assertEquals(uploadsLeft.get() > 0, first.succeeded(), "the outcome does not follow from the uploads");
        var finished = new ArrayList<>(at.bucket.keys(prefix + "records/"));
        finished.removeAll(old);
        if (!first.succeeded()) {
            checkLocation();
            if (at.oneIn(3)) return;
            at.universe.run(Workplace.MILLI);
            assertTrue(at.run(site, words).succeeded(), "the second attempt has failed too");
            if (!finished.isEmpty()) at.saw("a backup was resumed");
        }
        written(site.model.copy(), topics, keep);
        assertTrue(keysOf(backups.getLast()).containsAll(finished), "files were uploaded again: " + finished);
        checkLocation();
    }

    /// Each partition of a new backup ends somewhere between what it had before the backup and after it.
    private void written(SiteModel before, String topics, int keep) {
        at.mirrors.forEach(MirrorModel::follow);
        SiteModel content = site.model.copy();
        content.topics.keySet().removeIf(each -> !each.matches(topics));
        Map<String, TopicModel> originals = new TreeMap<>(site.model.topics);
        originals.keySet().retainAll(content.topics.keySet());
        Manifest manifest = store.manifest(null);
        var backup = new BackupModel(manifest, topics, content, originals);
        assertEquals(List.copyOf(originals.keySet()), manifest.topics().stream().map(Manifest.Topic::name).toList(),
                "the backup has other topics than the cluster");
        content.topics.forEach((name, topic) -> {
            for (int i = 0; i < topic.partitions.size(); i++) {
                long end = backup.partitionsOf(name).get(i).end();
                assertTrue(end >= before.topics.get(name).partitions.get(i).end, name + "-" + i + " ends early");
                topic.partitions.get(i).cutBefore(each -> each.offset() >= end);
                topic.partitions.get(i).end = end;
            }
        });
        assertFalse(backup.usesAny(damaged), "the backup builds on a damaged file");
        backups.add(backup);
        at.saw(backup.isWhole() ? "a cluster was backed up" : "some topics were backed up");
        if (keep > 0) prune(backup, keep);
    }

    private void prune(BackupModel newest, int keep) {
        int kept = 0;
        for (BackupModel each : List.copyOf(backups.reversed())) {
            if (kept >= keep && newest.covers(each)) {
                backups.remove(each);
                at.saw("a backup was pruned");
            } else if (each.topics().equals(newest.topics())) {
                kept++;
            }
        }
    }

    private List<String> keysOf(BackupModel backup) {
        return backup.manifest().files().stream().map(each -> prefix + each.key()).toList();
    }

    /// The location has the backups of the model, all their files, and no others.
    private void checkLocation() {
        assertEquals(backups.stream().map(BackupModel::id).toList(), store.ids(), "the location has other backups");
        var unlisted = new TreeSet<>(at.bucket.keys(prefix + "records/"));
        for (BackupModel each : backups) {
            keysOf(each).forEach(unlisted::remove);
            Said said = at.runOffline(List.of("backup", "verify", location, "--backup", each.id()));
            assertEquals(!each.usesAny(damaged), said.succeeded(), "verify is wrong about " + each.id());
        }
        if (at.bucket.keys(prefix + "unfinished/").isEmpty()) assertEquals(Set.of(), unlisted, "files are left over");
    }

    void damage() {
        List<String> files = backups.stream().flatMap(each -> each.manifest().files().stream())
                .map(Manifest.RecordFile::key).filter(each -> !damaged.contains(each)).toList();
        if (files.isEmpty()) return;
        String file = at.oneOf(files);
        at.story.add(prefix + file + " is damaged");
        switch (at.chance.below(3)) {
            case 0 -> at.bucket.delete(prefix + file);
            case 1 -> at.bucket.cut(prefix + file);
            default -> at.bucket.corrupt(prefix + file);
        }
        damaged.add(file);
        checkLocation();
    }
}
