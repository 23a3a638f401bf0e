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
import moldau.client.Assignor;
import moldau.client.TopicPartition;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.clients.SuppliedAssignor;
import moldau.streams.engine.group.Announcement;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.group.ThreadSubscription;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.TaskAssignmentException;
import moldau.streams.processor.TaskId;

/// One thread's part in the application's group: says what the thread has, and hears what it is to do.
final class StreamsMember implements Assignor {
    private final Application application;
    private final GroupLeader leader;
    private final Supplier<Map<TaskId, Long>> offsetSums;
    private final Supplier<Announcement> announce;
    /// Whether it said so when it joined last.
    private boolean isLeaving;
    private ThreadAssignment assignment = ThreadAssignment.nothing(ThreadSubscription.VERSION, ThreadAssignment.NONE);
    private final Map<TaskId, Set<TopicPartition>> active = new TreeMap<>();
    private byte unique;
    /// What this thread has assigned as the leader, until it hears of that assignment itself.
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

    /// Has all instances end, with the next rebalance.
    void askForTheEnd() {
        error = ThreadAssignment.SHUT_DOWN;
    }

    boolean asksForTheEnd() {
        return error == ThreadAssignment.SHUT_DOWN;
    }

    Map<TaskId, Long> offsetSums() {
        return offsetSums.get();
    }

    /// In a streams group the broker assigns, and the thread hears of it here.
    ///
    /// @param topics watches those of its tasks; may be null
    void told(ThreadAssignment assignment, Map<TaskId, Set<TopicPartition>> active, TopicWatch topics) {
        isInStreamsGroup = true;
        this.assignment = assignment;
        this.topics = topics;
        this.active.clear();
        this.active.putAll(active);
    }

    /// Any thread may ask.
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
        active.clear();
        for (int index = 0; index < partitions.size(); index++) {
            active.computeIfAbsent(assignment.active().get(index), _ -> new TreeSet<>())
                    .add(partitions.get(index));
        }
    }

    /// Takes from the tasks the partitions that the consumer does not read, whatever the last assignment said. A
    /// supplied consumer gives up by itself those of topics that it no longer subscribes to, such as deleted ones.
    void dropInputs(Predicate<TopicPartition> isUnread) {
        active.replaceAll((_, inputs) -> {
            // A running task still holds the former set.
            Set<TopicPartition> kept = new TreeSet<>(inputs);
            kept.removeIf(isUnread);
            return kept;
        });
        active.values().removeIf(Set::isEmpty);
    }

    /// Throws why the leader gave nobody anything. Who leads knows it; others look for themselves.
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

    /// Whether the topics have changed since this thread assigned their partitions. It says so once.
    boolean haveTopicsChanged() {
        if (topics == null || !topics.hasChanged()) return false;
        topics = null;
        return true;
    }

    /// Whether this thread knows that the group has no other instance. Any thread may ask.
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

    /// The tasks to run, with their inputs.
    Map<TaskId, Set<TopicPartition>> active() {
        return active;
    }
}
