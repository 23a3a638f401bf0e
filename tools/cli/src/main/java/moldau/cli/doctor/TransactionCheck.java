package moldau.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.BlockingTransaction;
import moldau.status.HangingTransaction;

/// Looks for hanging transactions.
final class TransactionCheck {
    private static final String STEP = "transactions";
    private static final int SHOWN_MAX = 50;

    private TransactionCheck() {}

    /// Returns only problems, and why they cannot be looked for.
    static List<CheckResult> of(ClusterAdmin admin, Endpoint bootstrap) {
        List<HangingTransaction> all;
        try {
            all = HangingTransaction.in(admin, withOpenTransactions(admin));
        } catch (Refused | Unreachable e) {
            return List.of(CheckResult.skipped(STEP, "Whether a transaction hangs is not known: " + e.getMessage()));
        }
        var shown = new ArrayList<>(all.stream().limit(SHOWN_MAX)
                .map(each -> CheckResult.failed(STEP, each.harm(), each.remedy(bootstrap.toString()))).toList());
        if (all.size() > SHOWN_MAX) {
            shown.add(CheckResult.warning(STEP, "Further hanging transactions: " + (all.size() - SHOWN_MAX) + ".",
                    "End those above, and run this command again."));
        }
        return shown;
    }

    private static Set<TopicPartition> withOpenTransactions(ClusterAdmin admin) {
        var led = new ArrayList<TopicPartition>();
        for (var topic : admin.topics().list()) {
            for (var each : topic.partitions()) {
                if (each.leaderId() >= 0) led.add(new TopicPartition(topic.name(), each.partitionIndex()));
            }
        }
        return BlockingTransaction.waiting(admin, admin.offsets().at(led, AdminOffsets.LATEST)).keySet();
    }
}
