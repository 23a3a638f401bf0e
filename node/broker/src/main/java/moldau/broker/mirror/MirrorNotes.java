package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.wire.mirror.MirrorReport;

/// What one step of a manager has to tell the operator. A large cluster could say the same of every partition, so only
/// the first few notes of each kind are kept.
public final class MirrorNotes {
    private static final int KEPT_MAX = 20;

    private final Map<MirrorReport.Kind, Set<String>> kept = new TreeMap<>();
    private final Map<MirrorReport.Kind, Integer> dropped = new TreeMap<>();
    private final Map<String, Set<String>> byTopics = new TreeMap<>();

    public void problem(String text) {
        add(MirrorReport.Kind.PROBLEM, text);
    }

    public void notCopied(String text) {
        add(MirrorReport.Kind.NOT_COPIED, text);
    }

    /// As [#notCopied], with one note for all topics that lack the same.
    public void notCopiedOf(String what, String topic) {
        notCopiedTopic(what + " of", topic);
    }

    /// As [#notCopied], with one note that lists all topics after the same `opening`.
    void notCopiedTopic(String opening, String topic) {
        byTopics.computeIfAbsent(opening, _ -> new TreeSet<>()).add(topic);
    }

    public void leftOut(String text) {
        add(MirrorReport.Kind.LEFT_OUT, text);
    }

    boolean hasLeftOut() {
        return kept.containsKey(MirrorReport.Kind.LEFT_OUT);
    }

    public void waiting(String text) {
        add(MirrorReport.Kind.WAITING, text);
    }

    private void add(MirrorReport.Kind kind, String text) {
        Set<String> texts = kept.computeIfAbsent(kind, _ -> new LinkedHashSet<>());
        if (texts.size() < KEPT_MAX) texts.add(text);
        else if (!texts.contains(text)) dropped.merge(kind, 1, Integer::sum);
    }

    /// Forgets all but what is not copied or is left out.
    void keepMissing() {
        kept.keySet().removeIf(kind -> !kind.isMissing());
    }

    /// Adds what `earlier` says is not copied or is left out.
    void addMissing(MirrorNotes earlier) {
        earlier.byTopics.forEach(byTopics::putIfAbsent);
        earlier.kept.forEach((kind, texts) -> {
            if (kind.isMissing()) texts.forEach(each -> add(kind, each));
        });
    }

    /// Whether anything has failed or is waited for.
    boolean holdsUp() {
        return kept.containsKey(MirrorReport.Kind.PROBLEM) || kept.containsKey(MirrorReport.Kind.WAITING);
    }

    public List<MirrorReport.Note> of(String mirror) {
        var all = new ArrayList<MirrorReport.Note>();
        kept.forEach((kind, texts) -> {
            for (String each : texts) all.add(new MirrorReport.Note(mirror, kind, each));
            if (!dropped.containsKey(kind)) return;
            all.add(new MirrorReport.Note(mirror, kind, "and " + dropped.get(kind) + " more"));
        });
        byTopics.forEach((what, topics) ->
                all.add(new MirrorReport.Note(mirror, MirrorReport.Kind.NOT_COPIED, what + ' ' + some(topics))));
        return all;
    }

    /// Returns the first few of `names`, for a sentence.
    public static String some(Collection<String> names) {
        return Amounts.some(names.stream().map(Printable::escape).toList(), KEPT_MAX);
    }
}
