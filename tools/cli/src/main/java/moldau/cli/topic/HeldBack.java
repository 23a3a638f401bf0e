package moldau.cli.topic;

import java.io.PrintStream;
import java.util.List;
import java.util.SortedMap;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminTransactions;
import moldau.status.BlockingTransaction;

/// Prints long-running open transactions for `moldau topic describe`. They block `read_committed` consumers.
final class HeldBack {
    private HeldBack() {}

    /// @param ends the high watermark of each partition
    static void print(PrintStream out, ClusterAdmin admin, SortedMap<TopicPartition, Long> ends) {
        long nowMs = System.currentTimeMillis();
        List<BlockingTransaction> open;
        try {
            open = BlockingTransaction.in(admin, BlockingTransaction.waiting(admin, ends).keySet()).stream()
                    .filter(each -> each.silentMs(nowMs) >= BlockingTransaction.LONG_MS).toList();
        } catch (Refused mayNotKnow) {
            // A user who may describe a topic may lack the permission to describe its producers.
            return;
        }
        if (open.isEmpty()) return;
        out.println();
        out.println("Open transactions are blocking read_committed consumers:");
        for (BlockingTransaction each : open) {
            out.println("  partition " + each.partition().partition() + " at " + each.producer().currentTxnStartOffset()
                    + ", for " + each.silentMs(nowMs) / 1_000 + " s, by " + blame(each));
        }
    }

    private static String blame(BlockingTransaction open) {
        AdminTransactions.Described known = open.coordinated();
        if (known != null) {
            String id = known.transaction().transactionalId();
            return id + ", which times out " + known.transaction().transactionTimeoutMs() / 1_000
                    + " s after it began; to abort it now: moldau txn abort " + id;
        }
        return "producer " + open.producer().producerId() + ", whose transaction is hanging; to abort it:\n   "
                + " kafka-transactions.sh abort --topic " + open.partition().topic() + " --partition "
                + open.partition().partition() + " --start-offset " + open.producer().currentTxnStartOffset();
    }
}
