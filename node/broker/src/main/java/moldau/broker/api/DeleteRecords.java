package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.controller.MissedDeletions;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.partition.LeaderCheck;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Waiter;
import moldau.log.LogSettings;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;

/// Raises the start of logs (KIP-107, behaviour 108).
public final class DeleteRecords implements Handler {
    private static final long HIGH_WATERMARK = -1;
    /// How long a deletion waits for the leader's own disk after the request's timeout. A disk that hangs must not
    /// block the connection forever.
    private static final int CHECKPOINT_WAIT_MS = 30_000;

    private final Shards shards;
    private final MissedDeletions missed;

    public DeleteRecords(Shards shards, MissedDeletions missed) {
        this.shards = shards;
        this.missed = missed;
    }

    @Override
    public void handle(Request request, Responder responder) {
        DeleteRecordsRequest body = Bodies.read(request, DeleteRecordsRequest::read);
        var gather = new Gather<DeleteRecordsResponse.Partition>(request, done -> {
            var topics = new ArrayList<DeleteRecordsResponse.Topic>(body.topics().size());
            int next = 0;
            for (DeleteRecordsRequest.Topic topic : body.topics()) {
                int end = next + topic.partitions().size();
                topics.add(new DeleteRecordsResponse.Topic(topic.name(), List.copyOf(done.subList(next, end))));
                next = end;
            }
            responder.send(new DeleteRecordsResponse(0, topics)::write);
        });
        for (DeleteRecordsRequest.Topic topic : body.topics()) {
            for (DeleteRecordsRequest.Partition row : topic.partitions()) {
                Shard shard = shards.of(Uuid.ZERO, topic.name(), row.partitionIndex(), request.loop());
                var slot = gather.slot();
                shard.run(
                        request.task(() -> delete(shard, topic.name(), row, body.timeoutMs(), slot::put)),
                        () -> slot.put(answer(row, -1, Errors.REQUEST_TIMED_OUT)));
            }
        }
        gather.allAsked();
    }

    void delete(
            Shard shard, String topic, DeleteRecordsRequest.Partition row, int timeoutMs,
            Consumer<DeleteRecordsResponse.Partition> reply) {
        Partition partition = shard.partition(topic, row.partitionIndex());
        short wrong = raise(shard, partition, topic, row);
        if (wrong == Errors.NONE) new Deletion(partition, row, reply).await(timeoutMs);
        else reply.accept(answer(row, -1, wrong));
    }

    private static short raise(
            Shard shard, Partition partition, String topic, DeleteRecordsRequest.Partition row) {
        short wrong = LeaderCheck.check(
                shard, partition, topic, row.partitionIndex(), LeaderCheck.ANY_EPOCH, false);
        if (wrong != Errors.NONE) return wrong;
        if (CoordinatorTopics.has(topic)) return Errors.INVALID_TOPIC_EXCEPTION;
        if (partition.mirror() != null) return Errors.POLICY_VIOLATION;
        LogSettings settings = partition.log().settings();
        if (settings.compacts() && !settings.deletes()) return Errors.POLICY_VIOLATION;
        long highWatermark = partition.log().highWatermark();
        long to = row.offset() == HIGH_WATERMARK ? highWatermark : row.offset();
        if (to < 0 || to > partition.log().endOffset()) return Errors.OFFSET_OUT_OF_RANGE;
        if (to > highWatermark) {
            // A new leader's high watermark may be below records that consumers have read, so the client should retry.
            return partition.leading().knowsHighWatermark() ? Errors.OFFSET_OUT_OF_RANGE : Errors.LEADER_NOT_AVAILABLE;
        }
        if (to > partition.log().earliestOffset()) shard.guard(partition).run(() -> partition.raiseStart(to));
        return partition.goneError();
    }

    /// Waits until the new start is on the leader's disk, and the followers have raised the start of their logs too.
    /// For those that are down, the controller keeps it. The request's timeout limits only the wait for the followers.
    private final class Deletion implements Waiter {
        private final Partition partition;
        private final DeleteRecordsRequest.Partition row;
        private final Consumer<DeleteRecordsResponse.Partition> reply;
        private Loop.Timer timer;
        private long start;
        private boolean answered;

        Deletion(
                Partition partition, DeleteRecordsRequest.Partition row,
                Consumer<DeleteRecordsResponse.Partition> reply) {
            this.partition = partition;
            this.row = row;
            this.reply = reply;
        }

        void await(int timeoutMs) {
            start = partition.log().earliestOffset();
            partition.whenStartsAt(start, this);
            if (answered) return;
            after(Math.max(0, timeoutMs), () -> {
                if (partition.followersStartAt(start)) after(CHECKPOINT_WAIT_MS, this::timeOut);
                else timeOut();
            });
        }

        private void after(int delayMs, Task task) {
            Shard shard = partition.shard();
            timer = shard.loop().at(shard.clock().nanosIn(delayMs), shard.guard(partition).task(task));
        }

        private void timeOut() {
            // A replica can be down for days while clients repeat their requests.
            partition.startWaiters().remove(this);
            failed(Errors.REQUEST_TIMED_OUT);
        }

        @Override
        public void committed() {
            if (answered) return;
            DeleteRecordsResponse.Partition done = answer(row, partition.lowWatermark(), Errors.NONE);
            if (start == 0 || partition.allReplicasStartAt(start)) say(done);
            else missed.report(partition, start, error -> say(error == Errors.NONE ? done : answer(row, -1, error)));
        }

        @Override
        public void failed(short error) {
            say(answer(row, -1, error));
        }

        private void say(DeleteRecordsResponse.Partition answer) {
            if (answered) return;
            answered = true;
            if (timer != null) timer.cancel();
            reply.accept(answer);
        }
    }

    private static DeleteRecordsResponse.Partition answer(
            DeleteRecordsRequest.Partition row, long lowWatermark, short error) {
        return new DeleteRecordsResponse.Partition(row.partitionIndex(), lowWatermark, error);
    }
}
