package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.audit.Resource;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.TopicPartition;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.BlockingTransaction;
import moldau.status.ReplicaCensus;
import moldau.wire.message.DescribeProducersResponse.Producer;

/// The API that lists and aborts the open transactions that block `read_committed` consumers.
final class TransactionApi {
    /// The maximum number of partitions to inspect, since each costs a request to its leader. Those with the most
    /// blocked records come first.
    private static final int PARTITIONS_MAX = 100;
    /// The idle time after which a transaction without a known coordinator may be aborted, which is the default of
    /// `transaction.max.timeout.ms`. A younger one may only be hidden from the caller by ACLs, and could then commit
    /// without the records of one partition.
    private static final long HANGING_MS = 15 * 60_000;

    private final CallerClients cluster;
    private final Views views;

    TransactionApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes) {
        routes.get("/api/transactions", explained(call -> {
            long olderMs = call.number("olderMs", BlockingTransaction.LONG_MS, 0, Long.MAX_VALUE);
            SmallAnswer.send(call, views.part(() -> holdups(olderMs)));
        })).post("/api/transactions/abort", explained(this::abort));
    }

    private Map<String, Object> holdups(long olderMs) {
        ClusterAdmin admin = cluster.admin();
        var ends = new HashMap<>(views.wholeTopics().ends());
        // Skip partitions that were deleted or lost their leader meanwhile, because requests for them would keep being
        // retried.
        ReplicaCensus census = ReplicaCensus.of(admin);
        ends.keySet().removeIf(each -> !census.isLed(each));
        Map<TopicPartition, Long> waiting = BlockingTransaction.waiting(admin, ends);
        List<TopicPartition> asked = waiting.keySet().stream()
                .sorted(Comparator.comparing(waiting::get).reversed()).limit(PARTITIONS_MAX).toList();
        long nowMs = System.currentTimeMillis();
        var rows = new ArrayList<Map<String, Object>>();
        for (BlockingTransaction each : BlockingTransaction.in(admin, asked)) {
            var known = each.coordinated() == null ? null : each.coordinated().transaction();
            long openMs = Math.max(0, known == null ? each.silentMs(nowMs) : nowMs - known.transactionStartTimeMs());
            if (openMs < olderMs) continue;
            long offset = each.producer().currentTxnStartOffset();
            var row = new HashMap<String, Object>(Map.of("topic", each.partition().topic(),
                    "partition", each.partition().partition(), "offset", Long.toString(offset),
                    "waiting", Math.max(0, ends.get(each.partition()) - offset), "openMs", openMs,
                    "producer", Long.toString(each.producer().producerId())));
            if (known != null) row.putAll(Map.of("id", known.transactionalId(), "endsMs",
                    known.transactionTimeoutMs() - openMs));
            rows.add(row);
        }
        return Map.of("transactions", rows, "unasked", waiting.size() - asked.size(),
                "leaderless", census.leaderless().size());
    }

    /// Aborts a transaction. The request identifies it by its first offset, so that a later transaction of the same
    /// producer is not aborted by mistake.
    private void abort(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        var partition = new TopicPartition(given.text("topic"), given.count("partition"));
        call.audit().about(Resource.topic(partition.topic()));
        long offset = given.number("offset", -1);
        ClusterAdmin admin = cluster.admin();
        if (!admin.topics().partitions(partition.topic()).contains(partition)) {
            throw new Refusal(404, "partition " + partition + " does not exist");
        }
        BlockingTransaction open = BlockingTransaction.in(admin, List.of(partition)).stream()
                .filter(each -> each.producer().currentTxnStartOffset() == offset).findFirst()
                .orElseThrow(() -> new Refusal(409, "no transaction is open at offset " + offset + " of " + partition
                        + "; it may have ended already"));
        Producer its = open.producer();
        if (open.coordinated() != null) {
            admin.transactions().fence(open.coordinated().transaction().transactionalId());
        } else if (open.silentMs(System.currentTimeMillis()) < HANGING_MS) {
            throw new Refusal(409, "the transaction's producer wrote in the last 15 minutes and may still commit; wait,"
                    + " or ask a user who has the Describe permission on all transactional ids");
        } else {
            admin.transactions().abort(
                    partition, its.producerId(), (short) its.producerEpoch(), Math.max(0, its.coordinatorEpoch()));
        }
        SmallAnswer.send(call, Map.of());
    }
}
