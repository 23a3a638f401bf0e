package moldau.console.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.records.json.PlainJson;

/// The current state of connectors and tasks, built from the records of a Kafka Connect status topic. Any producer can
/// fill that topic with anything, so the memory used here is limited. This class does no I/O.
final class ConnectStatuses {
    private static final Pattern CONNECTOR = Pattern.compile("(?s)status-connector-(.+)");
    private static final Pattern TASK = Pattern.compile("(?s)status-task-(.+)-(\\d{1,9})");
    private static final Pattern TOPIC = Pattern.compile("(?s)status-topic-([^:]+):connector-(.+)");
    private static final int KEY_BYTES_MAX = 1_000;
    private static final int VALUE_BYTES_MAX = 1 << 20;
    private static final int WORD_CHARS_MAX = 200;
    /// The last lines of a stack trace name the root cause, so a longer trace loses its middle.
    static final int TRACE_CHARS_MAX = 8_000;
    /// This is enough for some thousand tasks, or for 200 that have all failed.
    private static final long CHARS_MAX = 2_000_000;
    private static final int CHARS_OF_ENTRY = 150;
    /// A deleted connector or task, and a topic that a connector no longer uses.
    private static final Status DELETED = new Status("", "", 0, "");
    private static final Status TOPIC_IN_USE = new Status("ACTIVE", "", 0, "");

    /// @param worker the host and port of the worker that has reported the status
    /// @param trace the stack trace of a failure, or empty
    record Status(String state, String worker, long generation, String trace) {
        /// The old worker's UNASSIGNED can arrive after the new worker's RUNNING.
        private boolean isOutdatedBy(Status earlier) {
            return state.equals("UNASSIGNED") && earlier.state.equals("RUNNING") && !worker.equals(earlier.worker)
                    && earlier.generation >= generation;
        }
    }

    record Connector(String name, Status status, SortedMap<Integer, Status> tasks, SortedSet<String> topics) {}

    private final Map<String, Status> byKey = new HashMap<>();
    private long chars;
    private long unreadable;
    private boolean isFull;

    /// Applies a status record, which must be newer than all that were added before.
    void add(byte[] key, byte[] value) {
        String name = key == null || key.length > KEY_BYTES_MAX ? "" : new String(key, UTF_8);
        boolean isOfTopic = TOPIC.matcher(name).matches();
        boolean isKnown = isOfTopic || CONNECTOR.matcher(name).matches() || TASK.matcher(name).matches();
        Status status = !isKnown ? null : value == null ? DELETED : isOfTopic ? TOPIC_IN_USE : status(value);
        if (status == null) unreadable++;
        else if (!status.isOutdatedBy(byKey.getOrDefault(name, DELETED))) put(name, status);
    }

    /// Whether a record reports that a worker is restarting this connector, or one of its tasks.
    static boolean isRestartOf(String connector, byte[] key, byte[] value) {
        if (key == null || value == null) return false;
        String name = new String(key, UTF_8);
        return Stream.of(CONNECTOR.matcher(name), TASK.matcher(name))
                .anyMatch(each -> each.matches() && each.group(1).equals(connector))
                && status(value) instanceof Status status && status.state.equals("RESTARTING");
    }

    /// Merges in the statuses that were read from an earlier offset range of the topic.
    void addEarlier(ConnectStatuses earlier) {
        earlier.byKey.forEach((key, status) -> {
            if (!byKey.containsKey(key) || byKey.get(key).isOutdatedBy(status)) put(key, status);
        });
        unreadable += earlier.unreadable;
        isFull |= earlier.isFull;
    }

    private void put(String key, Status status) {
        Status before = byKey.remove(key);
        if (before != null) chars -= size(key, before);
        // A status that does not fit must not leave its predecessor in place, which would be wrong.
        if (chars + size(key, status) > CHARS_MAX) {
            isFull = true;
            return;
        }
        byKey.put(key, status);
        chars += size(key, status);
    }

    private static long size(String key, Status status) {
        return CHARS_OF_ENTRY + key.length() + status.state.length() + status.worker.length() + status.trace.length();
    }

    /// Returns null if the value is no status.
    private static Status status(byte[] value) {
        if (value.length > VALUE_BYTES_MAX) return null;
        try {
            if (PlainJson.read(new String(value, UTF_8)) instanceof Map<?, ?> json
                    && json.get("state") instanceof String state && json.get("worker_id") instanceof String worker
                    && state.length() + worker.length() <= WORD_CHARS_MAX) {
                return new Status(state, worker, json.get("generation") instanceof BigDecimal it ? it.longValue() : 0,
                        json.get("trace") instanceof String trace ? shortened(trace) : "");
            }
            return null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static String shortened(String trace) {
        if (trace.length() <= TRACE_CHARS_MAX) return trace;
        int half = TRACE_CHARS_MAX / 2;
        int cause = trace.lastIndexOf("\nCaused by: ");
        int from = cause > half ? cause + 1 : trace.length() - half;
        return trace.substring(0, half) + "\n[…]\n" + trace.substring(from, Math.min(trace.length(), from + half));
    }

    /// The connectors that exist, by name.
    List<Connector> connectors() {
        var connectors = new TreeMap<String, Connector>();
        byKey.forEach((key, status) -> {
            Matcher it = CONNECTOR.matcher(key);
            if (status == DELETED || !it.matches()) return;
            connectors.put(it.group(1), new Connector(it.group(1), status, new TreeMap<>(), new TreeSet<>()));
        });
        byKey.forEach((key, status) -> {
            if (status == DELETED) return;
            Matcher task = TASK.matcher(key);
            Matcher topic = TOPIC.matcher(key);
            if (task.matches() && connectors.containsKey(task.group(1))) {
                connectors.get(task.group(1)).tasks.put(Integer.parseInt(task.group(2)), status);
            } else if (topic.matches() && connectors.containsKey(topic.group(2))) {
                connectors.get(topic.group(2)).topics.add(topic.group(1));
            }
        });
        return List.copyOf(connectors.values());
    }

    /// Whether statuses were left out for lack of room.
    boolean isFull() {
        return isFull;
    }

    /// The number of records that were no statuses.
    long unreadable() {
        return unreadable;
    }

    /// Whether any record was a status.
    boolean hasAny() {
        return !byKey.isEmpty();
    }
}
