package moldau.streams.engine.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import moldau.base.fault.Malformed;
import moldau.client.Assignor;
import moldau.client.TopicPartition;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.group.ThreadSubscription;
import moldau.streams.errors.TaskAssignmentException;
import moldau.streams.processor.TaskId;

/// One thread's part in the application's group: says what the thread has, and hears what it is to do.
final class StreamsMember implements Assignor {
    private final Application application;
    private final GroupLeader leading;
    private final Supplier<Map<TaskId, Long>> offsetSums;
    private ThreadAssignment orders = ThreadAssignment.nothing(ThreadSubscription.VERSION, ThreadAssignment.NONE);
    private final Map<TaskId, Set<TopicPartition>> active = new TreeMap<>();
    private byte unique;
    private volatile int error = ThreadAssignment.NONE;

    /// @param offsetSums of the thread's tasks, as in [ThreadSubscription]
    StreamsMember(Application application, Supplier<Map<TaskId, Long>> offsetSums) {
        this.application = application;
        this.leading = new GroupLeader(application);
        this.offsetSums = offsetSums;
    }

    @Override
    public String label() {
        return "stream";
    }

    @Override
    public boolean isCooperative() {
        return true;
    }

    /// Has all instances end, with the next sharing out.
    void askForTheEnd() {
        error = ThreadAssignment.SHUT_DOWN;
    }

    @Override
    public byte[] userData() {
        Map<String, String> tags = new LinkedHashMap<>();
        application.config().originalsWithPrefix(StreamsConfig.CLIENT_TAG_PREFIX).forEach(
                (tag, value) -> tags.put(tag, String.valueOf(value)));
        unique++;
        return new ThreadSubscription(application.directory().processId(),
                application.endpoint(),
                offsetSums.get(), unique, error, tags).bytes();
    }

    @Override
    public Plan assign(List<Member> members, Map<String, Integer> counts) {
        return leading.share(members, counts);
    }

    @Override
    public void assigned(Share share) {
        try {
            orders = ThreadAssignment.read(share.userData());
        } catch (Malformed strange) {
            throw new TaskAssignmentException("The leader of the group cannot be understood: "
                    + strange.getMessage(), strange);
        }
        List<TopicPartition> partitions = List.copyOf(new TreeSet<>(share.partitions()));
        if (orders.error() == ThreadAssignment.NONE && partitions.size() != orders.active().size()) {
            throw new TaskAssignmentException("The leader of the group gave " + partitions.size()
                    + " partitions and " + orders.active().size() + " tasks for them");
        }
        active.clear();
        for (int index = 0; index < partitions.size(); index++) {
            active.computeIfAbsent(orders.active().get(index), _ -> new TreeSet<>())
                    .add(partitions.get(index));
        }
    }

    /// Throws why the leader gave nobody anything. Who leads knows it; others look for themselves.
    void throwRefusal() {
        if (leading.failure() != null) throw leading.failure();
        Map<String, Integer> known = application.topics().partitions();
        new TaskLayout(application.plan(known.keySet()), known);
        throw new TaskAssignmentException("The instance that leads the group " + application.id()
                + " could not share the tasks out; its log says why.");
    }

    ThreadAssignment orders() {
        return orders;
    }

    /// The tasks to run, with their inputs.
    Map<TaskId, Set<TopicPartition>> active() {
        return active;
    }
}
