package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.broker.mirror.MirrorNotes;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.records.subject.RegistryError;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorReport;

/// What a [MirrorPlan] has found: the changes that the mirror is still to make, what it leaves out, and what could not
/// be compared.
final class PlanFindings {
    final MirrorNotes notes = new MirrorNotes();
    /// The topics that the mirror copies or is about to copy.
    final Set<String> topics = new TreeSet<>();

    private final MirrorDefinition mirror;
    private final List<String> changes = new ArrayList<>();
    private final List<String> newTopics = new ArrayList<>();
    private final List<String> brokerSettings = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();
    private final List<MirrorReport.Note> ofBrokers = new ArrayList<>();

    PlanFindings(MirrorDefinition mirror) {
        this.mirror = mirror;
    }

    /// Adds a pending change, unless the mirror has ended.
    ///
    /// @param action describes the change, beginning with a verb
    void change(String action) {
        if (!mirror.phase().isOver()) changes.add(action);
    }

    /// Adds a pending change. If the mirror has ended, it will never happen, so `lack` is reported as left out instead.
    void change(String action, String lack) {
        change(action);
        if (mirror.phase().isOver()) notes.leftOut(lack);
    }

    /// Adds a pending change that starts mirroring a topic. The topic's records cannot be compared until then.
    void newTopic(String topic, String action) {
        change(action);
        newTopics.add(topic);
    }

    boolean isNew(String topic) {
        return newTopics.contains(topic);
    }

    /// Reports the topics that are not mirrored yet as left out, for comparisons that must cover every topic.
    void expectAllTopics() {
        newTopics.forEach(this::missingTopic);
    }

    void missingTopic(String topic) {
        notes.leftOut("topic " + topic + " matches the mirror, and is not copied");
    }

    /// Names a setting in which the brokers differ. Unlike [#notes], all of these are shown.
    void brokerSetting(String difference) {
        brokerSettings.add(MirrorReport.Kind.NOT_COPIED + ": broker setting " + difference);
    }

    void notCompared(String what, String why) {
        unknown.add("not compared: " + what + ": " + why);
    }

    /// Runs one part of a comparison. If a cluster or a registry refuses or is silent, that part stays unknown.
    void attempt(String what, Runnable comparison) {
        try {
            comparison.run();
        } catch (Refused | Unreachable | RegistryError e) {
            notCompared(what, e.getMessage());
        }
    }

    /// Adds the problems that the brokers report. They access the source as the mirror's user, whose permissions may
    /// differ from this command's.
    void addOfBrokers(List<MirrorReport.Note> reported) {
        reported.stream().filter(PlanFindings::holdsUp).forEach(ofBrokers::add);
    }

    private static boolean holdsUp(MirrorReport.Note note) {
        return note.kind() == MirrorReport.Kind.LEFT_OUT || note.kind() == MirrorReport.Kind.PROBLEM;
    }

    List<String> changes() {
        return changes;
    }

    boolean hasLeftOut() {
        return !ofBrokers.isEmpty() || notes.of(mirror.name()).stream().anyMatch(PlanFindings::holdsUp);
    }

    /// Whether there is a problem that blocks a promotion even with `--accept-left-out`.
    boolean hasProblem() {
        return Stream.concat(ofBrokers.stream(), notes.of(mirror.name()).stream())
                .anyMatch(each -> each.kind() == MirrorReport.Kind.PROBLEM);
    }

    boolean hasUnknown() {
        return !unknown.isEmpty();
    }

    boolean isComplete() {
        return !hasLeftOut() && !hasUnknown();
    }

    /// Returns one line for each finding but the changes.
    Set<String> lines() {
        var lines = new LinkedHashSet<String>();
        for (MirrorReport.Note each : notes.of(mirror.name())) lines.add(each.kind() + ": " + each.text());
        for (MirrorReport.Note each : ofBrokers) lines.add(each.kind() + ": " + each.text());
        lines.addAll(brokerSettings);
        lines.addAll(unknown);
        return lines;
    }
}
