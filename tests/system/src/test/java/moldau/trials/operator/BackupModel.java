package moldau.trials.operator;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.backup.Manifest;

/// What one backup must hold.
///
/// @param manifest tells the backup's id, its time and which files have which offsets
/// @param topics the pattern that chose the topics
/// @param content the cluster as it was, with the chosen topics only
/// @param originals the topics that were backed up, which tell a topic from a later one of its name
record BackupModel(Manifest manifest, String topics, SiteModel content, Map<String, TopicModel> originals) {
    static final String ALL = ".*";

    String id() {
        return manifest.summary().id();
    }

    boolean isWhole() {
        return topics.equals(ALL);
    }

    Set<String> namesIn(String pattern) {
        return content.topics.keySet().stream().filter(each -> Pattern.matches(pattern, each))
                .collect(Collectors.toSet());
    }

    List<Manifest.Partition> partitionsOf(String topic) {
        return manifest.topics().stream().filter(each -> each.name().equals(topic)).findFirst().orElseThrow()
                .partitions();
    }

    boolean usesAny(Set<String> files) {
        return manifest.files().stream().anyMatch(each -> files.contains(each.key()));
    }

    /// Whether `--keep` may delete `older` for the sake of this backup.
    boolean covers(BackupModel older) {
        return (isWhole() || !older.isWhole()) && older.namesIn(topics).equals(older.namesIn(ALL));
    }
}
