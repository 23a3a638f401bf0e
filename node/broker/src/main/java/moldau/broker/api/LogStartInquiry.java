package moldau.broker.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.broker.coordinator.LeaderBounds;
import moldau.broker.coordinator.LeaderBounds.Bound;
import moldau.broker.coordinator.LeaderBounds.Key;
import moldau.broker.partition.Shard;
import moldau.state.cluster.TopicImage;
import moldau.state.group.offsets.LogStarts.Answer;
import moldau.state.group.offsets.LogStarts.Question;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets the answers that [LogStarts] needs for one OffsetFetch. On the coordinator's loop.
final class LogStartInquiry {
    private static final Logger LOG = LoggerFactory.getLogger(LogStartInquiry.class);
    /// A consumer waits at most so long for a leader, and then gets the offsets as they are.
    private static final long PATIENCE_MS = 1_000;
    /// The leader of a new partition needs a moment to open its log.
    private static final long AGAIN_MS = 50;

    private final Shard shard;
    private final LeaderBounds leaders;
    private final Guard guard;
    private final String group;
    private final Consumer<List<Answer>> done;
    private final Map<Key, Question> open = new LinkedHashMap<>();
    private final List<Answer> answers = new ArrayList<>();
    private Loop.Timer deadline;
    private boolean hasEnded;

    LogStartInquiry(Shard shard, LeaderBounds leaders, Guard guard, String group, Consumer<List<Answer>> done) {
        this.shard = shard;
        this.leaders = leaders;
        this.guard = guard;
        this.group = group;
        this.done = done;
    }

    void begin(List<Question> questions) {
        for (Question each : questions) open.put(new Key(each.topicId(), each.index()), each);
        deadline = shard.loop().at(shard.clock().nanosIn(PATIENCE_MS), guard.task(this::end));
        askStarts();
    }

    private void askStarts() {
        if (!hasEnded) leaders.ask(List.copyOf(open.keySet()), Bound.START, starts -> guard.run(() -> askEnds(starts)));
    }

    /// The end is read after the start, so a log in which they are equal was empty at that moment.
    private void askEnds(Map<Key, Long> starts) {
        starts.forEach((key, start) -> {
            if (open.get(key).offset() >= 0) answers.add(new Answer(open.remove(key), start, false));
        });
        List<Key> withoutOffset = starts.keySet().stream().filter(open::containsKey).toList();
        leaders.ask(withoutOffset, Bound.END, ends -> guard.run(() -> {
            ends.forEach((key, end) ->
                    answers.add(new Answer(open.remove(key), starts.get(key), end <= starts.get(key))));
            if (open.isEmpty()) end();
            else shard.loop().at(shard.clock().nanosIn(AGAIN_MS), guard.task(this::askStarts));
        }));
    }

    private void end() {
        if (hasEnded) return;
        hasEnded = true;
        deadline.cancel();
        List<Answer> moving = answers.stream().filter(Answer::moves).toList();
        for (Answer each : moving) {
            Question asked = each.question();
            if (asked.offset() < 0 || !(shard.image().topic(asked.topicId()) instanceof TopicImage topic)) continue;
            LOG.warn("Offsets {} to {} of {}-{} were deleted before group {} has read them. It goes on at the log's"
                    + " start", asked.offset(), each.start() - 1, topic.name(), asked.index(), group);
        }
        done.accept(moving);
    }
}
