package moldau.broker.mirror;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import moldau.wire.Errors;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.MirrorDefinition;

/// Finds the topics that a mirror selects and its user may not describe.
///
/// A list of all topics omits them without an error, but a request that names one is refused. The names come from the
/// source's log directories, which take only a permission on the cluster, and from the mirror's own pattern.
public final class HiddenTopics {
    private final TopicChoice choice;
    private final MirrorNotes notes;
    private final SortedSet<String> names = new TreeSet<>();

    public HiddenTopics(MirrorDefinition mirror, TopicChoice choice, MirrorNotes notes) {
        this.choice = choice;
        this.notes = notes;
        for (String each : mirror.topics().split("\\|")) {
            if (each.matches("([\\w-]|\\\\\\.){1,249}")) names.add(each.replace("\\", ""));
        }
    }

    /// Takes the log directories of one broker of the source. A broker that refuses returns none.
    public void add(List<DescribeLogDirsResponse.LogDir> directories) {
        if (directories.isEmpty()) unanswered();
        for (var directory : directories) directory.topics().forEach(each -> names.add(each.name()));
    }

    /// Hosted services never show their log directories, so this must not hold up a promotion.
    public void unanswered() {
        notes.notCopied("topics that the mirror's user may not describe, if there are any: a broker of the source does"
                + " not list its log directories");
    }

    /// Returns the topics to ask for by name.
    ///
    /// @param listed the topics that the source shows
    public List<String> suspects(Collection<String> listed) {
        listed.forEach(names::remove);
        return names.stream().filter(choice::selects).toList();
    }

    /// Takes the source's metadata for the [#suspects].
    public void note(MetadataResponse answer) {
        List<String> hidden = answer.topics().stream()
                .filter(each -> each.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED)
                .map(MetadataResponse.Topic::name).sorted().toList();
        if (hidden.isEmpty()) return;
        notes.leftOut("topics on which the mirror's user lacks the permission Describe: " + MirrorNotes.some(hidden));
    }
}
