package moldau.streams.engine.group;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.streams.errors.TaskIdFormatException;
import moldau.streams.processor.TaskId;

/// Moldau's additions to a thread's group subscription. They are sent as client tags, which Kafka Streams ignores.
///
/// @param had the tasks that the instance ran before its restart
/// @param ready the standby tasks that have caught up. The reported offsets cannot show that, because under load they
///     are outdated by the time the leader reads them
/// @param coming the tasks that the last assignment is moving to this instance. Offsets cannot show that either,
///     because a task has none while its snapshot is being copied
/// @param snapshots the `host:port` at which the instance serves snapshots, or empty if it serves none. An empty host
///     means the address from which the instance connects to the brokers
/// @param certificate the fingerprint of the instance's TLS certificate for snapshots; empty if it has none
public record Announcement(Mood mood, Set<TaskId> had, Set<TaskId> ready, Set<TaskId> coming, String snapshots,
        String certificate, StoreNames stores) {
    /// The value for members that send no announcement: Kafka Streams, and Moldau's first release.
    static final Announcement NONE = new Announcement(Mood.UNTOLD, Set.of(), Set.of(), "", "");

    static final String PREFIX = "moldau.";
    private static final String MOOD = PREFIX + "mood";
    private static final String HAD = PREFIX + "had";
    private static final String READY = PREFIX + "ready";
    private static final String COMING = PREFIX + "coming";
    private static final String STORES = PREFIX + "stores";
    /// These tags differ from `moldau.snapshots` and `moldau.key`, which instances without snapshot TLS use. The two
    /// kinds therefore never connect to each other, and restore from changelogs instead.
    private static final String SNAPSHOTS = PREFIX + "tls.address";
    private static final String CERTIFICATE = PREFIX + "tls.sha256";

    public enum Mood {
        UNTOLD,
        WORKING,
        /// The instance is paused, so it would not process tasks that are assigned to it.
        PAUSED,
        /// The instance is closing, and wants to hand its tasks over first.
        LEAVING
    }

    /// Creates the announcement of an instance that has no incoming tasks, and does not name its stores.
    public Announcement(Mood mood, Set<TaskId> had, Set<TaskId> ready, String snapshots, String certificate) {
        this(mood, had, ready, Set.of(), snapshots, certificate, StoreNames.UNTOLD);
    }

    public Map<String, String> tags() {
        Map<String, String> tags = new TreeMap<>(Map.of(MOOD, mood.name(), HAD, text(had), READY, text(ready),
                COMING, text(coming), SNAPSHOTS, snapshots, CERTIFICATE, certificate, STORES, stores.text()));
        tags.values().removeIf(String::isEmpty);
        return tags;
    }

    /// Parses client tags. Unknown values, such as those of a later release, are treated as absent.
    static Announcement of(Map<String, String> tags) {
        if (!tags.containsKey(MOOD)) return NONE;
        Mood mood = Mood.UNTOLD;
        for (Mood each : Mood.values()) if (each.name().equals(tags.get(MOOD))) mood = each;
        return new Announcement(mood, tasks(tags.getOrDefault(HAD, "")), tasks(tags.getOrDefault(READY, "")),
                tasks(tags.getOrDefault(COMING, "")), tags.getOrDefault(SNAPSHOTS, ""),
                tags.getOrDefault(CERTIFICATE, ""), StoreNames.parse(tags.getOrDefault(STORES, "")));
    }

    public static String text(Set<TaskId> tasks) {
        return tasks.stream().map(TaskId::toString).collect(Collectors.joining(","));
    }

    /// Parses a list that [#text] wrote. Returns an empty set if it is malformed.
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
