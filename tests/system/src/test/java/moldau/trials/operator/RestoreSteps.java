package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import moldau.trials.operator.Workplace.Said;

/// One restore with random options, from either location into either cluster.
///
/// The model says whether it must be refused, and otherwise which changes it must make. A dry run must list exactly
/// those, and make none.
final class RestoreSteps {
    /// Ends the name of a topic that is restored beside its original.
    static final String RENAMED = "-old";

    private final Workplace at;
    private final BackupSteps from;
    private final OperatedSite into;
    private final String topics;
    /// Null if the topics keep their names.
    private final String newName;
    private final RestoreSource source;
    private final List<String> words = new ArrayList<>();
    /// What to do to the model, by the words that the change has in a dry run.
    private final SequencedMap<String, Runnable> changes = new LinkedHashMap<>();
    /// What the command has to say on standard error.
    private final List<String> notes = new ArrayList<>();
    private final List<String> filled = new ArrayList<>();
    /// Null if the command must succeed.
    private String refusal;

    private RestoreSteps(Workplace at, BackupSteps from, boolean choosesTopics) {
        this.at = at;
        this.from = from;
        this.into = at.oneIn(3) ? at.otherThan(from.site) : from.site;
        List<String> names = Workplace.TOPICS.keySet().stream()
                .filter(each -> at.oneIn(4) || !from.backups.getLast().namesIn(each).isEmpty()).toList();
        String one = names.isEmpty() ? "orders" : at.oneOf(names);
        this.topics = !choosesTopics ? BackupModel.ALL : at.oneIn(4) ? "orders|payments" : one;
        this.newName = topics.equals(one) && at.oneIn(2) ? one + RENAMED : null;
        this.source = chooseSource();
        words.addAll(List.of("restore", from.location));
        words.addAll(source.options());
        if (choosesTopics) words.addAll(List.of("--topics", topics));
        if (newName != null) words.addAll(List.of("--as", newName));
        if (choosesTopics && chosen().isEmpty()) refusal = "the backup has no such topic";
    }

    static void restore(Workplace at, BackupSteps from, EverydaySteps everyday) {
        if (from.backups.isEmpty()) return;
        // Without an accident, there would seldom be anything to restore.
        if (at.oneIn(2)) {
            everyday.deleteTopic(from.site);
            at.settle();
        }
        new RestoreSteps(at, from, at.oneIn(2)).restoreTopics(everyday);
    }

    static void restoreOffsets(Workplace at, BackupSteps from) {
        if (!from.backups.isEmpty()) new RestoreSteps(at, from, at.oneIn(2)).restoreOffsets();
    }

    static void restoreAcls(Workplace at, BackupSteps from) {
        if (!from.backups.isEmpty()) new RestoreSteps(at, from, false).restoreAcls();
    }

    private RestoreSource chooseSource() {
        if (at.oneIn(4)) {
            BackupModel backup = at.oneOf(from.backups);
            return RestoreSource.of(backup, List.of("--backup", backup.id()));
        }
        // The files of two backups overlap, so the model cannot tell what damage costs there.
        if (at.oneIn(3) && from.backups.stream().noneMatch(each -> each.usesAny(from.damaged))) {
            return RestoreSource.until(from.backups, topics, at.oneOf(at.quietMoments));
        }
        return RestoreSource.newest(from.backups, topics);
    }

    private List<TopicModel> chosen() {
        return source.content().topics.values().stream().filter(each -> each.name.matches(topics)).toList();
    }

    private String nameOf(TopicModel saved) {
        return newName == null ? saved.name : newName;
    }

    private boolean flag(String option, boolean isGiven) {
        if (isGiven) words.add(option);
        return isGiven;
    }

    private void restoreTopics(EverydaySteps everyday) {
        boolean isWhole = topics.equals(BackupModel.ALL);
        boolean skipsExisting = flag("--skip-existing", !at.oneIn(3));
        boolean hasClusterState = flag("--cluster-state", isWhole && at.oneIn(3));
        boolean skipsDamaged = flag("--skip-damaged", at.oneIn(from.damaged.isEmpty() ? 8 : 2));
        String retention = at.oneIn(5) ? everyday.retention() : null;
        if (retention != null) words.addAll(List.of("-c", "retention.ms=" + retention));
        if (at.oneIn(8)) words.addAll(List.of("--replicas", "1"));
        List<TopicModel> targets = chosen().stream().filter(each -> !into.model.topics.containsKey(nameOf(each))
                || into.model.isWritable(nameOf(each)) && into.model.topics.get(nameOf(each)).isUnused()).toList();
        if (targets.size() < chosen().size() && !skipsExisting) refusal = "a topic is in the way";
        boolean isInUse = into == from.site || targets.size() < chosen().size()
                || !targets.stream().map(this::nameOf).toList().containsAll(into.model.topics.keySet());
        if (isWhole) planState();
        boolean restoresState = !changes.isEmpty() && (hasClusterState || !isInUse);
        if (!changes.isEmpty() && !restoresState && !skipsExisting) refusal = "the cluster's state differs";
        if (!restoresState) changes.clear();
        for (TopicModel each : targets) {
            notes.addAll(source.loseDamaged(each, from.damaged));
            changes.put("fill topic " + nameOf(each), () -> fill(each, retention));
            filled.add(nameOf(each));
        }
        if (!notes.isEmpty() && !skipsDamaged) refusal = "a file is damaged";
        planOffsets(targets, EverydaySteps.GROUPS);
        boolean hasTime = source.options().contains("--until");
        if (!run(hasTime ? null : () -> finish(targets, restoresState))) return;
        if (!targets.isEmpty()) at.saw(hasTime ? "a point in time was restored" : "topics were restored");
        if (!notes.isEmpty()) at.saw("a damaged file was left out");
        if (restoresState) at.saw("a cluster's state was restored");
    }

    private void planState() {
        SiteModel saved = source.content();
        SiteModel site = into.model;
        if (saved.retention != null && !saved.retention.equals(site.retention)) {
            changes.put(defaultChange(), () -> site.retention = saved.retention);
        }
        for (String each : saved.users) {
            if (!site.users.contains(each)) changes.put("create user " + each, () -> site.users.add(each));
        }
        for (String each : saved.quotas) {
            if (!site.quotas.contains(each)) changes.put("client-id " + each, () -> site.quotas.add(each));
        }
        planAcls();
    }

    private String defaultChange() {
        return "set log.retention.ms=" + source.content().retention;
    }

    private void planAcls() {
        for (SiteModel.Permit each : source.content().acls) {
            if (into.model.acls.contains(each)) continue;
            changes.put("allow " + each.principal(), () -> into.model.acls.add(each));
        }
    }

    private void fill(TopicModel saved, String retention) {
        TopicModel topic = into.model.topics.computeIfAbsent(
                nameOf(saved), name -> new TopicModel(name, saved.partitions.size()));
        if (saved.retention != null) topic.retention = saved.retention;
        if (retention != null) topic.retention = retention;
        String inherited = source.retentionOf(saved);
        if (topic.retention == null && !inherited.equals(into.model.retentionOf(topic))) topic.retention = inherited;
        for (int i = 0; i < saved.partitions.size(); i++) topic.partitions.get(i).copyRecords(saved.partitions.get(i));
    }

    /// @return the topics in which these groups have offsets
    private List<TopicModel> planOffsets(List<TopicModel> targets, List<String> groups) {
        for (String group : groups) {
            List<TopicModel> read = withOffsets(targets, List.of(group));
            if (read.isEmpty()) continue;
            String names = String.join(", ", read.stream().map(this::nameOf).toList());
            changes.put("of group " + group + " in " + names, () -> read.forEach(each -> setOffsets(group, each)));
        }
        return withOffsets(targets, groups);
    }

    private static List<TopicModel> withOffsets(List<TopicModel> topics, List<String> groups) {
        return topics.stream().filter(topic -> topic.partitions.stream()
                .anyMatch(part -> groups.stream().anyMatch(part.offsets::containsKey))).toList();
    }

    private void setOffsets(String group, TopicModel saved) {
        for (int i = 0; i < saved.partitions.size(); i++) {
            Long offset = saved.partitions.get(i).offsets.get(group);
            TopicModel.Part part = into.model.topics.get(nameOf(saved)).partitions.get(i);
            if (offset != null) part.offsets.put(group, Math.min(offset, part.end));
        }
    }

    /// Does what the manual says about a restore that was interrupted.
    private void finish(List<TopicModel> targets, boolean restoresState) {
        var again = new ArrayList<>(words);
        again.add("--skip-existing");
        if (restoresState) again.add("--cluster-state");
        assertTrue(at.run(into, again).succeeded(), "the restore cannot be finished");
        for (TopicModel each : withOffsets(targets, EverydaySteps.GROUPS)) {
            at.must(into, "restore", from.location, "--backup", source.base().id(), "--only", "offsets",
                    "--topics", each.name, "--as", nameOf(each));
        }
    }

    private void restoreOffsets() {
        List<String> groups = at.someOf(EverydaySteps.GROUPS);
        words.addAll(List.of("--only", "offsets", "--groups", String.join("|", groups)));
        List<TopicModel> read = planOffsets(chosen(), groups);
        if (read.isEmpty() || source.isEarly()) refusal = "there are no such offsets";
        if (!read.stream().map(this::nameOf).allMatch(into.model::isWritable)) refusal = "a topic is not writable";
        read.forEach(each -> filled.add(nameOf(each)));
        if (run(this::repeat)) at.saw("only offsets were restored");
    }

    private void restoreAcls() {
        words.addAll(List.of("--only", "acls"));
        planAcls();
        if (source.isEarly()) refusal = "no backup is as old";
        if (run(this::repeat) && !changes.isEmpty()) at.saw("only ACLs were restored");
    }

    private void repeat() {
        assertTrue(at.run(into, words).succeeded(), "the restore cannot be repeated");
    }

    /// @param remedy completes what the limited user was refused; null if that user does not take part
    /// @return whether the restore has happened
    private boolean run(Runnable remedy) {
        if (at.oneIn(2)) dryRun();
        boolean isLimited = remedy != null && at.oneIn(5);
        Said said = at.underLoad((site, topic) -> site != into || !filled.contains(topic), 3,
                () -> isLimited ? at.runLimited(into, words) : at.run(into, words));
        if (refusal != null) {
            assertFalse(said.succeeded(), "the restore has succeeded, although " + refusal);
            return false;
        }
        if (said.succeeded()) {
            notes.forEach(each -> assertTrue(said.err().contains(each), "the restore does not name " + each));
        } else {
            assertTrue(isLimited, "the restore has failed without a reason");
            // Topics that were restored without the old default have got its value as their own setting.
            if (said.err().contains("default settings of brokers could not")) {
                changes.putLast(defaultChange(), changes.get(defaultChange()));
            }
            at.universe.run(100 * Workplace.MILLI);
            remedy.run();
            at.saw("a limited user could not restore");
        }
        changes.values().forEach(Runnable::run);
        return true;
    }

    private void dryRun() {
        var dry = new ArrayList<>(words);
        dry.add("--dry-run");
        Said said = at.run(into, dry);
        assertEquals(refusal == null, said.succeeded(), "the dry run is wrong; the model's refusal is: " + refusal);
        assertEquals(List.of(), at.differences(), "the dry run has changed something");
        if (refusal != null) return;
        Set<String> listed = new TreeSet<>();
        // What a topic inherits is listed for the case that the defaults differ.
        for (String line : said.out().lines().skip(1).filter(it -> !it.contains("defaults differ")).toList()) {
            listed.add(changes.keySet().stream().filter(it -> (line + " ").contains(it + " ")).findAny().orElse(line));
        }
        assertEquals(new TreeSet<>(changes.keySet()), listed, "the dry run lists other changes");
    }
}
