package moldau.broker.api;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import moldau.base.fault.Malformed;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.coordinator.GroupCoordinators;
import moldau.broker.coordinator.LeaderBounds;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.share.QueueLags;
import moldau.broker.share.ShareLoop;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.state.group.GroupErrors;
import moldau.state.group.share.ShareErrands;
import moldau.state.group.share.ShareOffsets.Permission;
import moldau.state.share.SharePartitionKey;
import moldau.state.share.ShareProgress;
import moldau.state.share.ShareStateCopy;
import moldau.state.share.ShareStateRequest;
import moldau.state.share.ShareStateResult;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterShareGroupOffsetsResponse;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;

/// Handles the requests that describe, alter and delete the offsets of share groups (KIP-932, KIP-1226).
final class ShareGroupOffsets {
    private final ShareGroupApis groups;
    private final GroupRouting routing;
    private final Shards shards;
    private final ShareLoop[] loops;

    ShareGroupOffsets(ShareGroupApis groups, GroupRouting routing, Shards shards, ShareLoop[] loops) {
        this.groups = groups;
        this.routing = routing;
        this.shards = shards;
        this.loops = loops;
    }

    void describe(Request request, Responder responder) {
        DescribeShareGroupOffsetsRequest body = Bodies.read(request, DescribeShareGroupOffsetsRequest::read);
        var gather = new Gather<DescribeShareGroupOffsetsResponse.Group>(request,
                all -> responder.send(new DescribeShareGroupOffsetsResponse(0, List.copyOf(all))::write));
        for (DescribeShareGroupOffsetsRequest.Group asked : body.groups()) {
            var slot = gather.slot();
            Consumer<Permission> refuse = it -> slot.put(
                    new DescribeShareGroupOffsetsResponse.Group(asked.groupId(), List.of(), it.error(), it.why()));
            if (!groups.areServed(request)) {
                refuse.accept(new Permission(Errors.UNSUPPORTED_VERSION, ShareGroupApis.OFF));
                continue;
            }
            if (asked.countDue() && asked.topics() != null) {
                countDue(request, asked, slot::put);
                continue;
            }
            routing.<ShareErrands<Permission>>ask(request, asked.groupId(),
                    (coordinator, _, _) -> coordinator.shareOffsets().describe(asked.groupId()),
                    it -> {
                        if (it.answer().error() != Errors.NONE) refuse.accept(it.answer());
                        else describe(request, asked, it.questions(), slot::put);
                    },
                    why -> refuse.accept(new Permission(GroupErrors.code(why), null)));
        }
        gather.allAsked();
    }

    /// Only a partition's leader can read when its jobs are due.
    private void countDue(Request request, DescribeShareGroupOffsetsRequest.Group asked,
            Consumer<DescribeShareGroupOffsetsResponse.Group> answer) {
        gather(request, asked.groupId(), named(asked), answer, (key, row) -> {
            Consumer<QueueLags.Answer> counted = it -> row.accept(dueRow(key, it));
            TopicImage topic = image(request).topic(key.topicId());
            if (topic == null || topic.partition(key.partition()) == null) {
                counted.accept(new QueueLags.Answer(Errors.UNKNOWN_TOPIC_OR_PARTITION, null));
                return;
            }
            Shard shard = shards.of(key.topicId(), key.partition());
            shard.run(request.task(() -> loops[shard.loop().index()].lags().count(key, counted)),
                    () -> counted.accept(new QueueLags.Answer(Errors.REQUEST_TIMED_OUT, null)));
        });
    }

    private static DescribeShareGroupOffsetsResponse.Partition dueRow(SharePartitionKey key, QueueLags.Answer it) {
        var row = row(key, ShareStateResult.DONE, ShareProgress.UNKNOWN).withErrorCode(it.error());
        return it.count() == null ? row : row.withDueJobs(it.count().due()).withWaitingJobs(it.count().waiting())
                .withOldestDueMs(it.count().oldestDueMs());
    }

    /// @param known one entry for each partition that the group has initialized
    private void describe(
            Request request, DescribeShareGroupOffsetsRequest.Group asked, List<ShareStateRequest> known,
            Consumer<DescribeShareGroupOffsetsResponse.Group> answer) {
        ClusterImage image = image(request);
        var begun = new HashSet<SharePartitionKey>();
        Map<String, List<Integer>> wanted = named(asked);
        for (ShareStateRequest each : known) {
            begun.add(each.key());
            TopicImage topic = image.topic(each.key().topicId());
            if (asked.topics() != null || topic == null) continue;
            wanted.computeIfAbsent(topic.name(), _ -> new ArrayList<>()).add(each.key().partition());
        }
        gather(request, asked.groupId(), wanted, answer, (key, row) -> {
            if (begun.contains(key)) summarize(request, key, asked.includeState(), row);
            else row.accept(row(key, ShareStateResult.DONE, ShareProgress.UNKNOWN));
        });
    }

    private static Map<String, List<Integer>> named(DescribeShareGroupOffsetsRequest.Group asked) {
        var wanted = new LinkedHashMap<String, List<Integer>>();
        if (asked.topics() != null) {
            for (var each : asked.topics()) wanted.computeIfAbsent(each.topicName(),
                    _ -> new ArrayList<>()).addAll(each.partitions());
        }
        return wanted;
    }

    /// @param find gives the row of one partition, on any loop
    private void gather(Request request, String group, Map<String, List<Integer>> wanted,
            Consumer<DescribeShareGroupOffsetsResponse.Group> answer,
            BiConsumer<SharePartitionKey, Consumer<DescribeShareGroupOffsetsResponse.Partition>> find) {
        ClusterImage image = image(request);
        var topics = new Gather<DescribeShareGroupOffsetsResponse.Topic>(request, all -> answer.accept(
                new DescribeShareGroupOffsetsResponse.Group(group, List.copyOf(all), Errors.NONE, null)));
        wanted.forEach((name, indexes) -> {
            Uuid id = id(image, name);
            var slot = topics.slot();
            var rows = new Gather<DescribeShareGroupOffsetsResponse.Partition>(request,
                    all -> slot.put(new DescribeShareGroupOffsetsResponse.Topic(name, id, List.copyOf(all))));
            for (int index : indexes) find.accept(new SharePartitionKey(group, id, index), rows.slot()::put);
            rows.allAsked();
        });
        topics.allAsked();
    }

    private void summarize(Request request, SharePartitionKey key, boolean withState,
            Consumer<DescribeShareGroupOffsetsResponse.Partition> answer) {
        ShareLoop loop = loops[request.loop().index()];
        loop.states().ask(new ShareStateRequest.Summarize(key, withState), request, summary -> {
            if (summary.progress().start() < 0) {
                answer.accept(row(key, summary, ShareProgress.UNKNOWN));
                return;
            }
            var partition = new LeaderBounds.Key(key.topicId(), key.partition());
            loop.leaders().ask(List.of(partition), LeaderBounds.Bound.END, ends -> answer.accept(
                    row(key, summary, ends.getOrDefault(partition, (long) ShareProgress.UNKNOWN))
                            .withState(withState ? state(summary) : null)));
        });
    }

    /// @return null if the share coordinator has only counted the records, as Apache Kafka's does
    private static byte[] state(ShareStateResult summary) {
        return summary.roomBytes() == ShareStateResult.NO_BITMAPS ? null : ShareStateCopy.write(summary.progress());
    }

    private static DescribeShareGroupOffsetsResponse.Partition row(
            SharePartitionKey key, ShareStateResult it, long end) {
        return new DescribeShareGroupOffsetsResponse.Partition(key.partition(), it.progress().start(),
                it.leaderEpoch(), it.progress().lag(end), it.error(), it.why(), it.redeliveries());
    }

    void alter(Request request, Responder responder) {
        AlterShareGroupOffsetsRequest body = Bodies.read(request, AlterShareGroupOffsetsRequest::read);
        ClusterImage image = image(request);
        var starts = new TreeMap<SharePartitionKey, ShareProgress>();
        for (AlterShareGroupOffsetsRequest.Topic topic : body.topics()) {
            for (AlterShareGroupOffsetsRequest.Partition row : topic.partitions()) {
                if (check(image, topic.topicName(), row).isRefusal()) continue;
                starts.put(new SharePartitionKey(body.groupId(), id(image, topic.topicName()), row.partitionIndex()),
                        ShareStateCopy.read(row.state(), row.startOffset(), row.stateEnd()));
            }
        }
        change(request, body.groupId(),
                (coordinator, caller, _) -> coordinator.shareOffsets().alter(caller, body.groupId(), starts),
                it -> responder.send(new AlterShareGroupOffsetsResponse(0, it.leave().error(), it.leave().why(),
                        it.leave().error() != Errors.NONE ? List.of()
                                : body.topics().stream().map(topic -> altered(image, topic, it)).toList())::write));
    }

    private static ShareStateResult check(
            ClusterImage image, String name, AlterShareGroupOffsetsRequest.Partition row) {
        TopicImage topic = image.topic(name);
        if (topic == null || topic.partition(row.partitionIndex()) == null) {
            return ShareStateResult.refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    Errors.message(Errors.UNKNOWN_TOPIC_OR_PARTITION));
        }
        try {
            ShareStateCopy.read(row.state(), row.startOffset(), row.stateEnd());
        } catch (Malformed wrong) {
            return ShareStateResult.refusal(Errors.INVALID_REQUEST, "The state is not valid: " + wrong.getMessage());
        }
        return row.startOffset() < ShareProgress.UNKNOWN
                ? ShareStateResult.refusal(Errors.INVALID_REQUEST, "Offset " + row.startOffset() + " is not valid.")
                : ShareStateResult.DONE;
    }

    private static AlterShareGroupOffsetsResponse.Topic altered(
            ClusterImage image, AlterShareGroupOffsetsRequest.Topic topic, ShareGroupApis.Outcome outcome) {
        Uuid id = id(image, topic.topicName());
        ShareStateResult ofTopic = outcome.about(key -> key.topicId().equals(id));
        return new AlterShareGroupOffsetsResponse.Topic(topic.topicName(), id, topic.partitions().stream().map(row -> {
            ShareStateResult own = check(image, topic.topicName(), row);
            ShareStateResult it = own.isRefusal() ? own : ofTopic;
            return new AlterShareGroupOffsetsResponse.Partition(row.partitionIndex(), it.error(), it.why());
        }).toList());
    }

    void delete(Request request, Responder responder) {
        DeleteShareGroupOffsetsRequest body = Bodies.read(request, DeleteShareGroupOffsetsRequest::read);
        ClusterImage image = image(request);
        var ids = new HashSet<Uuid>();
        for (DeleteShareGroupOffsetsRequest.Topic each : body.topics()) ids.add(id(image, each.topicName()));
        change(request, body.groupId(),
                (coordinator, caller, _) -> coordinator.shareOffsets().delete(caller, body.groupId(), ids::contains),
                it -> responder.send(new DeleteShareGroupOffsetsResponse(0, it.leave().error(), it.leave().why(),
                        it.leave().error() != Errors.NONE ? List.of()
                                : body.topics().stream().map(topic -> deleted(image, topic.topicName(),
                                        it)).toList())::write));
    }

    private static DeleteShareGroupOffsetsResponse.Topic deleted(ClusterImage image, String name,
            ShareGroupApis.Outcome outcome) {
        Uuid id = id(image, name);
        ShareStateResult it = outcome.questions().stream().anyMatch(question -> question.key().topicId().equals(id))
                ? outcome.about(key -> key.topicId().equals(id))
                : ShareStateResult.refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        id.isZero() ? "The topic does not exist." : "The group has no offsets for this topic.");
        return new DeleteShareGroupOffsetsResponse.Topic(name, id, it.error(), it.why());
    }

    private void change(
            Request request, String group, GroupCoordinators.Question<ShareErrands<Permission>> question,
            Consumer<ShareGroupApis.Outcome> done) {
        if (!groups.areServed(request)) {
            done.accept(ShareGroupApis.Outcome.refused(Errors.UNSUPPORTED_VERSION, ShareGroupApis.OFF));
        } else if (group.isEmpty()) {
            done.accept(ShareGroupApis.Outcome.refused(Errors.INVALID_GROUP_ID, "The group id is empty."));
        } else {
            groups.change(request, group, question, done);
        }
    }

    private static Uuid id(ClusterImage image, String name) {
        TopicImage topic = image.topic(name);
        return topic == null ? Uuid.ZERO : topic.id();
    }

    private ClusterImage image(Request request) {
        return shards.on(request.loop()).image();
    }
}
