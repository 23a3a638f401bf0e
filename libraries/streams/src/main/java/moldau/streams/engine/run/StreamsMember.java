package moldau.streams.engine.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.base.fault.Malformed;
import moldau.client.TopicPartition;
import moldau.client.engine.group.Assignor;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.clients.SuppliedAssignor;
import moldau.streams.engine.group.Announcement;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.group.ThreadSubscription;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.TaskAssignmentException;
import moldau.streams.processor.TaskId;

/// A stream thread's assignor in the application's group. It builds the subscription and decodes the assignment.
final class StreamsMember implements Assignor {
    private final Application application;
    private final GroupLeader leader;
    private final Supplier<Map<TaskId, Long>> offsetSums;
    private final Supplier<Announcement> announce;
    /// Whether the thread's last subscription announced that it is leaving.
    private boolean isLeaving;
    private ThreadAssignment assignment = ThreadAssignment.nothing(ThreadSubscription.VERSION, ThreadAssignment.NONE);
    private final Map<TaskId, Set<TopicPartition>> active = new TreeMap<>();
    private Map<TaskId, Set<TopicPartition>> standby = new TreeMap<>();
    private byte unique;
    /// The plan that this thread computed as group leader, kept until it receives its own assignment.
    private Plan led;
    private TopicWatch topics;
    private volatile boolean isAlone;
    private volatile boolean isInStreamsGroup;
    private volatile int error = ThreadAssignment.NONE;

    /// @param offsetSums of the thread's tasks, as in [ThreadSubscription]
    StreamsMember(Application application, Supplier<Map<TaskId, Long>> offsetSums, Supplier<Announcement> announce) {
        this.announce = announce;
        this.application = application;
        this.leader = new GroupLeader(application);
        this.offsetSums = offsetSums;
    }

    @Override
    public String label() {
        return SuppliedAssignor.LABEL;
    }

    @Override
    public boolean isCooperative() {
        return true;
    }

    /// Requests in the next rebalance that all instances of the application shut down.
    void requestShutdown() {
        error = ThreadAssignment.SHUT_DOWN;
    }

    boolean requestsShutdown() {
        return error == ThreadAssignment.SHUT_DOWN;
    }

    Map<TaskId, Long> offsetSums() {
        return offsetSums.get();
    }

    /// Receives an assignment from the broker of a streams group.
    ///
    /// @param topics watches the tasks' input topics; may be null
    void told(ThreadAssignment assignment, Map<TaskId, Set<TopicPartition>> active, TopicWatch topics) {
        isInStreamsGroup = true;
        this.assignment = assignment;
        this.topics = topics;
        this.standby = new TreeMap<>(assignment.standby());
        this.active.clear();
        this.active.putAll(active);
    }

    /// Whether the thread has received an assignment from a streams group. Callable from any thread.
    boolean isInStreamsGroup() {
        return isInStreamsGroup;
    }

    @Override
    public byte[] userData() {
        Map<String, String> tags = new LinkedHashMap<>();
        application.config().originalsWithPrefix(StreamsConfig.CLIENT_TAG_PREFIX).forEach(
                (tag, value) -> tags.put(tag, String.valueOf(value)));
        Announcement announcement = announce.get();
        tags.putAll(announcement.tags());
        isLeaving = announcement.mood() == Announcement.Mood.LEAVING;
        unique++;
        led = null;
        return new ThreadSubscription(application.directory().processId(),
                application.endpoint(),
                offsetSums.get(), unique, error, tags).bytes();
    }

    @Override
    public Plan assign(List<Member> members, Map<String, Integer> counts) {
        led = leader.assign(members, counts);
        return led;
    }

    @Override
    public void assigned(Share share) {
        try {
            assignment = ThreadAssignment.read(share.userData());
        } catch (Malformed strange) {
            throw new TaskAssignmentException("The assignment from the group's leader cannot be parsed: "
                    + strange.getMessage(), strange);
        }
        List<TopicPartition> partitions = List.copyOf(new TreeSet<>(share.partitions()));
        if (assignment.error() == ThreadAssignment.NONE && partitions.size() != assignment.active().size()) {
            throw new TaskAssignmentException("The leader of the group gave " + partitions.size()
                    + " partitions and " + assignment.active().size() + " tasks for them");
        }
        boolean leads = led != null && assignment.error() == ThreadAssignment.NONE;
        topics = leads ? new TopicWatch(application, led.counts()) : null;
        isAlone = leads && leader.instanceCount() == 1;
        led = null;
        standby = new TreeMap<>(assignment.standby());
        active.clear();
        for (int index = 0; index < partitions.size(); index++) {
            active.computeIfAbsent(assignment.active().get(index), _ -> new TreeSet<>())
                    .add(partitions.get(index));
        }
    }

    /// Removes partitions that the consumer no longer reads from the assigned tasks. A consumer from a client supplier
    /// revokes on its own the partitions of topics that left its subscription, such as deleted ones.
    void dropInputs(Predicate<TopicPartition> isUnread) {
        active.replaceAll((_, inputs) -> {
            // Copy the set, because a running task still references it.
            Set<TopicPartition> kept = new TreeSet<>(inputs);
            kept.removeIf(isUnread);
            return kept;
        });
        active.values().removeIf(Set::isEmpty);
    }

    void dropTasks(Set<TaskId> tasks) {
        active.keySet().removeAll(tasks);
        standby.keySet().removeAll(tasks);
    }

    /// Throws the cause of a failed assignment. The leader has the exception; other members repeat its checks.
    void throwRefusal() {
        if (leader.failure() != null) throw leader.failure();
        Map<String, Integer> known = application.topics().partitions();
        new TaskLayout(application.plan(known.keySet()), known);
        if (assignment.error() == ThreadAssignment.MISSING_TOPIC) {
            throw new MissingSourceTopicException("A topic that " + application.id() + " reads was missing when its"
                    + " tasks were assigned. All are there now: start the instance again.");
        }
        throw new TaskAssignmentException("The instance that leads the group " + application.id()
                + " could not assign the tasks; its log says why.");
    }

    /// Whether the topics have changed since their partitions were assigned. Returns true only once per assignment.
    boolean haveTopicsChanged() {
        if (topics == null || !topics.hasChanged()) return false;
        topics = null;
        return true;
    }

    /// Whether this thread knows that the group has no other instance. Callable from any thread.
    boolean isAlone() {
        return isAlone;
    }

    /// Whether the leader was told that this thread is leaving.
    boolean isLeaving() {
        return isLeaving;
    }

    ThreadAssignment assignment() {
        return assignment;
    }

    Map<TaskId, Set<TopicPartition>> standby() {
        return standby;
    }

    /// The tasks to run, with their inputs.
    Map<TaskId, Set<TopicPartition>> active() {
        return active;
    }
}
