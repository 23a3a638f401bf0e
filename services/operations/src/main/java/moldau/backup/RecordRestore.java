package moldau.backup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.RecordFile;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.PartitionLeader;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse.Restored;

/// Fills the partitions of one restore. Small ones share their requests, and large ones are sent a few at a time.
final class RecordRestore {
    /// How long shared requests wait for leaders that have not heard of their topics yet.
    private static final long ARRIVAL_MS = 5_000;

    private final ClusterAdmin admin;
    private final Function<Job, PartitionRestore> begin;

    /// @param source the partition's name in the backup
    /// @param isResumed whether an earlier attempt may have restored a part of it
    record Job(TopicPartition source, TopicPartition name, Uuid topicId, Partition partition, boolean isResumed) {}

    RecordRestore(ClusterAdmin admin, BackupStore store, RestorePlan plan) {
        this.admin = admin;
        this.begin = job -> new PartitionRestore(store, admin, job.name, job.topicId, job.partition, plan.untilMs(),
                plan.earlierEnds().getOrDefault(job.source, 0L));
    }

    /// Returns the partitions that have records. A leader answers only once it rejects producers, so the others stay
    /// empty.
    List<TopicPartition> withRecords(List<Job> jobs) {
        var used = new ArrayList<TopicPartition>();
        for (List<Job> some : Portions.of(jobs)) {
            var questions = some.stream().map(job -> new WriteTxnMarkersRequest.Restore(
                    job.topicId, job.name.partition(), 0, 0, false, new byte[0])).toList();
            send(some, questions).forEach((name, answer) -> {
                if (answer.endOffset() > 0) used.add(name);
            });
        }
        return used;
    }

    /// @param damaged files whose offsets stay without records
    /// @param progress gets numbers of bytes that were read, on several threads
    Map<TopicPartition, PartitionRestore.Result> run(List<Job> jobs, Set<RecordFile> damaged, LongConsumer progress) {
        var results = new ConcurrentHashMap<TopicPartition, PartitionRestore.Result>();
        var isSmall = jobs.stream().collect(Collectors.partitioningBy(
                job -> !job.isResumed && job.partition.bytes() <= BackupStore.SMALL_BYTES));
        for (var some : Portions.of(isSmall.get(true), job -> job.partition.bytes(), PartitionRestore.REQUEST_BYTES)) {
            List<PartitionRestore> read = Workers.map(admin, some, Workers.WAITING_THREADS, job -> alone(job, it -> {
                it.read(damaged, progress);
                return it;
            }));
            var answers = send(some, read.stream().map(PartitionRestore::lastRequest).toList());
            for (int i = 0; i < some.size(); i++) {
                TopicPartition name = some.get(i).name;
                results.put(name, read.get(i).finish(answers.get(name)));
            }
        }
        Workers.map(admin, isSmall.get(false), Workers.COMMAND_THREADS,
                job -> results.put(job.name, alone(job, it -> it.run(damaged, progress))));
        return results;
    }

    /// Works on one partition with requests of its own.
    <A> A alone(Job job, Function<PartitionRestore, A> work) {
        String topic = job.name.topic();
        try {
            return work.apply(begin.apply(job));
        } catch (PartitionLeader.TopicGone _) {
            throw deleted(topic);
        } catch (Refused e) {
            boolean isUnmarked = e.code() == Errors.NOT_LEADER_OR_FOLLOWER
                    && PresentTopic.find(admin, List.of(topic)).values().stream().anyMatch(it -> it.mark() == null);
            throw !isUnmarked ? e : BackupFailure.refused("topic " + topic + " is incomplete, because somebody removed "
                    + Restore.MARK + " from it during the restore. Delete the topic, and run the restore again");
        }
    }

    static BackupFailure deleted(String topic) {
        return BackupFailure.refused("topic " + topic + " was deleted during the restore");
    }

    /// Sends one row for each job. A row that keeps failing is sent alone, which waits longer and throws the reason.
    private Map<TopicPartition, Restored> send(List<Job> jobs, List<WriteTxnMarkersRequest.Restore> rows) {
        var left = new TreeMap<TopicPartition, WriteTxnMarkersRequest.Restore>();
        for (int i = 0; i < jobs.size(); i++) left.put(jobs.get(i).name, rows.get(i));
        var done = new TreeMap<TopicPartition, Restored>();
        admin.waiting().upTo(ARRIVAL_MS).until(() -> {
            Map<TopicPartition, Restored> answers = sendOnce(left);
            answers.forEach((name, answer) -> {
                if (answer.errorCode() == Errors.NONE) done.put(name, answer);
            });
            left.keySet().removeAll(done.keySet());
            return left.isEmpty() || answers.values().stream()
                    .anyMatch(each -> each.errorCode() != Errors.NONE && !Errors.retriable(each.errorCode()));
        });
        for (Job each : jobs) done.computeIfAbsent(each.name, name -> alone(each, it -> it.ask(left.get(name))));
        return done;
    }

    private Map<TopicPartition, Restored> sendOnce(Map<TopicPartition, WriteTxnMarkersRequest.Restore> rows) {
        var leaders = LeaderSnapshot.of(admin, rows.keySet());
        var asked = leaders.ask(rows.keySet(),
                some -> admin.backups().restore(some.stream().map(rows::get).toList()));
        var answers = new HashMap<TopicPartition, Restored>();
        leaders.await(asked, (some, restored) -> {
            if (restored.size() != some.size()) return;
            for (int i = 0; i < some.size(); i++) answers.put(some.get(i), restored.get(i));
        });
        return answers;
    }
}
