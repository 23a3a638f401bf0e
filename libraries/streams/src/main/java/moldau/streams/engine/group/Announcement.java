package moldau.streams.engine.group;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.streams.errors.TaskIdFormatException;
import moldau.streams.processor.TaskId;

/// What a thread tells its group beyond what Kafka Streams does. It travels as tags, which others pass over.
///
/// @param had tasks that the instance ran before it was started anew
/// @param ready tasks on standby whose stores keep up with their changelogs. Offsets cannot say that: under load they
///     are old when the leader looks at them
/// @param coming tasks that the last assignment moves to this instance. Offsets cannot say that either: a task has none
///     while its snapshot is being copied
/// @param snapshots `host:port` at which the instance has snapshots, with an empty host if that is the one from which
///     it talks to the brokers; empty if it has none
/// @param certificate the fingerprint of the instance's TLS certificate for snapshots; empty if it has none
public record Announcement(Mood mood, Set<TaskId> had, Set<TaskId> ready, Set<TaskId> coming, String snapshots,
        String certificate) {
    /// Of Kafka Streams, and of Moldau's first release.
    static final Announcement NONE = new Announcement(Mood.UNTOLD, Set.of(), Set.of(), "", "");

    static final String PREFIX = "moldau.";
    private static final String MOOD = PREFIX + "mood";
    private static final String HAD = PREFIX + "had";
    private static final String READY = PREFIX + "ready";
    private static final String COMING = PREFIX + "coming";
    /// Instances that copy snapshots without TLS use the tags `moldau.snapshots` and `moldau.key`. So neither kind
    /// calls the other, and both read their changelogs instead.
    private static final String SNAPSHOTS = PREFIX + "tls.address";
    private static final String CERTIFICATE = PREFIX + "tls.sha256";

    public enum Mood {
        UNTOLD,
        WORKING,
        /// It would keep the tasks waiting that it gets.
        PAUSED,
        /// It is being closed, and wants others to have its tasks first.
        LEAVING
    }

    /// The announcement of a thread to whose instance no task is moving.
    public Announcement(Mood mood, Set<TaskId> had, Set<TaskId> ready, String snapshots, String certificate) {
        this(mood, had, ready, Set.of(), snapshots, certificate);
    }

    public Map<String, String> tags() {
        Map<String, String> tags = new TreeMap<>(Map.of(MOOD, mood.name(), HAD, text(had), READY, text(ready),
                COMING, text(coming), SNAPSHOTS, snapshots, CERTIFICATE, certificate));
        tags.values().removeIf(String::isEmpty);
        return tags;
    }

    /// What it does not know, as of a later release, counts as not said.
    static Announcement of(Map<String, String> tags) {
        if (!tags.containsKey(MOOD)) return NONE;
        Mood mood = Mood.UNTOLD;
        for (Mood each : Mood.values()) if (each.name().equals(tags.get(MOOD))) mood = each;
        return new Announcement(mood, tasks(tags.getOrDefault(HAD, "")), tasks(tags.getOrDefault(READY, "")),
                tasks(tags.getOrDefault(COMING, "")), tags.getOrDefault(SNAPSHOTS, ""),
                tags.getOrDefault(CERTIFICATE, ""));
    }

    public static String text(Set<TaskId> tasks) {
        return tasks.stream().map(TaskId::toString).collect(Collectors.joining(","));
    }

    /// @return none if the text is not one of [#text]
    public static Set<TaskId> tasks(String text) {
        Set<TaskId> tasks = new TreeSet<>();
        try {
            if (!text.isEmpty()) for (String each : text.split(",")) tasks.add(TaskId.parse(each));
            return tasks;
        } catch (TaskIdFormatException _) {
            return Set.of();
        }
    }
}
