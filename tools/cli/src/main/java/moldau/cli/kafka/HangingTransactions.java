package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.TabbedTable;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminTransactions;
import moldau.wire.message.DescribeProducersResponse.Producer;
import moldau.wire.message.MetadataResponse;

/// `kafka-transactions.sh find-hanging`: finds transactions that have been open in a partition for longer than the
/// maximum timeout and are unknown to their coordinator, so that they will never complete (KIP-664).
final class HangingTransactions {
    private static final int MINUTES_MAX = 15;

    private HangingTransactions() {}

    private record Open(TopicPartition partition, Producer producer) {}

    static void print(PrintStream out, Arguments given, ClusterClients cluster) {
        if (!given.has("--topic") && !given.has("--broker-id")) {
            throw Failure.of(Exit.FAILED, "", "find-hanging needs --topic or --broker-id.");
        }
        if (given.has("--partition") && !given.has("--topic")) {
            throw Failure.of(Exit.FAILED, "", "--partition needs --topic.");
        }
        long nowMs = System.currentTimeMillis();
        long sinceMs = nowMs - TimeUnit.MINUTES.toMillis(given.integer("--max-transaction-timeout", MINUTES_MAX));
        int broker = given.integer("--broker-id", AdminTransactions.LEADER);
        var table = new TabbedTable("Topic", "Partition", "ProducerId", "ProducerEpoch", "CoordinatorEpoch",
                "StartOffset", "LastTimestamp", "Duration(min)");
        for (Open each : hanging(open(partitions(given, cluster), broker, sinceMs, cluster), cluster)) {
            Producer it = each.producer();
            table.row(each.partition().topic(), each.partition().partition(), it.producerId(), it.producerEpoch(),
                    it.coordinatorEpoch(), it.currentTxnStartOffset(), it.lastTimestamp(),
                    TimeUnit.MILLISECONDS.toMinutes(nowMs - it.lastTimestamp()));
        }
        table.print(out);
    }

    private static List<TopicPartition> partitions(Arguments given, ClusterClients cluster) {
        String topic = given.get("--topic", null);
        if (given.has("--partition")) return List.of(new TopicPartition(topic, given.integer("--partition", 0)));
        List<MetadataResponse.Topic> topics =
                topic == null ? cluster.admin().topics().list() : List.of(cluster.topic(topic));
        var found = new ArrayList<TopicPartition>();
        for (MetadataResponse.Topic each : topics) {
            for (var partition : each.partitions()) {
                boolean isThere = !given.has("--broker-id")
                        || partition.replicaNodes().contains(given.integer("--broker-id", 0));
                if (isThere) found.add(new TopicPartition(each.name(), partition.partitionIndex()));
            }
        }
        return found;
    }

    private static List<Open> open(List<TopicPartition> partitions, int broker, long sinceMs, ClusterClients cluster) {
        var producers = cluster.admin().transactions().producersOfLed(partitions, broker);
        var open = new ArrayList<Open>();
        for (TopicPartition partition : partitions) {
            try {
                for (Producer each : producers.get(partition)) {
                    boolean isOld = each.currentTxnStartOffset() >= 0 && each.lastTimestamp() < sinceMs;
                    if (isOld) open.add(new Open(partition, each));
                }
            } catch (Refused e) {
                throw Failure.of(Exit.FAILED, "", "Failed to describe producers for " + partitions.size()
                        + " partitions on broker " + (broker == AdminTransactions.LEADER ? "leader" : broker)
                        + ": " + Tool.words(e));
            }
        }
        return open;
    }

    private static List<Open> hanging(List<Open> open, ClusterClients cluster) {
        Set<Long> ids = new HashSet<>();
        for (Open each : open) ids.add(each.producer().producerId());
        Map<Long, AdminTransactions.Described> known = cluster.admin().transactions().known(ids);
        return open.stream().filter(each -> {
            AdminTransactions.Described its = known.get(each.producer().producerId());
            return its == null || !its.has(each.partition());
        }).toList();
    }
}
