package moldau.cli.kafka;

import java.util.ArrayList;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Argparse;
import moldau.cli.kafka.tool.TabbedTable;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminTransactions;
import moldau.wire.message.DescribeProducersResponse;

/// `kafka-transactions.sh`: lists, describes and aborts transactions.
final class KafkaTransactions {
    private static final List<String> VERBS = List.of("list", "describe", "describe-producers", "abort",
            "find-hanging", "forceTerminateTransaction");
    private static final String NONE = "None";
    private static final String WHERE = "kafka-transactions.sh --bootstrap-server host:port ";

    private KafkaTransactions() {}

    static int run(Terminal terminal, List<String> words) {
        var parts = Argparse.Parts.of(words);
        boolean isHelp = parts.before().contains("-h") || parts.before().contains("--help");
        Arguments where = isHelp || parts.verb().isEmpty() ? Argparse.read(terminal.out(), where(), parts.before())
                : Argparse.read(terminal.out(), where(), parts.before(), "--bootstrap-server");
        if (where == null) return Exit.OK;
        String verb = parts.verb();
        if (!VERBS.contains(verb)) throw Argparse.notAmong(where.grammar(), verb, VERBS);
        Arguments given = read(terminal, verb, parts.after());
        if (given == null) return Exit.OK;
        try (ClusterClients cluster = Tool.open(terminal, where)) {
            AdminTransactions states = cluster.admin().transactions();
            switch (verb) {
                case "list" -> list(terminal, given, states);
                case "describe" -> describe(terminal, given.get("--transactional-id", ""), states);
                case "describe-producers" -> producers(terminal, given, states);
                case "abort" -> abort(given, states);
                case "find-hanging" -> HangingTransactions.print(terminal.out(), given, cluster);
                default -> terminate(given.get("--transactionalId", ""), states);
            }
            return Exit.OK;
        } catch (Unreachable | IllegalArgumentException e) {
            throw Failure.of(Exit.FAILED, "", Tool.words(e));
        }
    }

    private static Grammar where() {
        return Argparse.grammar("kafka-transactions.sh [-h] [-v] [--command-config FILE] --bootstrap-server host:port"
                + " COMMAND ...")
                .connection("--bootstrap-server", "host:port", "the brokers to connect to")
                .connection("--command-config", "FILE", "a properties file with client settings, such as TLS and SASL");
    }

    private static Arguments read(Terminal terminal, String verb, List<String> words) {
        return switch (verb) {
            case "list" -> Argparse.read(terminal.out(), Argparse.grammar(WHERE
                    + "list [-h] [--duration-filter DURATION_FILTER]"
                    + " [--transactional-id-pattern TRANSACTIONAL_ID_PATTERN]")
                    .value("--duration-filter", "DURATION_FILTER",
                            "list only transactions that have been open for more than this many milliseconds")
                    .value("--transactional-id-pattern", "TRANSACTIONAL_ID_PATTERN",
                            "list only transactional ids that match this regular expression"), words);
            case "describe" -> Argparse.read(terminal.out(), Argparse.grammar(WHERE
                    + "describe [-h] --transactional-id TRANSACTIONAL_ID")
                    .value("--transactional-id", "TRANSACTIONAL_ID", "the transactional id"), words,
                            "--transactional-id");
            case "describe-producers" -> Argparse.read(terminal.out(), partition(Argparse.grammar(WHERE
                    + "describe-producers [-h] [--broker-id BROKER_ID] --topic TOPIC --partition PARTITION"))
                    .value("--broker-id", "BROKER_ID", "the broker whose replica to ask (default: the leader)"), words,
                    "--topic", "--partition");
            case "abort" -> Argparse.read(terminal.out(), partition(Argparse.grammar(WHERE
                    + "abort [-h] --topic TOPIC --partition PARTITION [--start-offset START_OFFSET]"
                    + " [--producer-id PRODUCER_ID] [--producer-epoch PRODUCER_EPOCH]"
                    + " [--coordinator-epoch COORDINATOR_EPOCH]"))
                    .value("--start-offset", "START_OFFSET", "the offset at which the transaction starts")
                    .value("--producer-id", "PRODUCER_ID",
                            "instead of --start-offset, the producer id; needs both epochs")
                    .value("--producer-epoch", "PRODUCER_EPOCH", "the producer epoch")
                    .value("--coordinator-epoch", "COORDINATOR_EPOCH",
                            "the coordinator epoch, as describe-producers shows it"), words,
                    "--topic", "--partition");
            case "find-hanging" -> Argparse.read(terminal.out(), partition(Argparse.grammar(WHERE
                    + "find-hanging [-h] [--broker-id BROKER_ID] [--max-transaction-timeout MAX_TRANSACTION_TIMEOUT]"
                    + " [--topic TOPIC] [--partition PARTITION]"))
                    .value("--broker-id", "BROKER_ID", "search only the partitions on this broker")
                    .value("--max-transaction-timeout", "MAX_TRANSACTION_TIMEOUT",
                            "the longest transaction timeout in use, in minutes (default: 15)"), words);
            default -> Argparse.read(terminal.out(), Argparse.grammar(WHERE
                    + "forceTerminateTransaction [-h] --transactionalId TRANSACTIONALID")
                    .value("--transactionalId", "TRANSACTIONALID", "the transactional id"), words, "--transactionalId");
        };
    }

    private static Grammar partition(Grammar grammar) {
        return grammar.value("--topic", "TOPIC", "the topic").value("--partition", "PARTITION", "the partition");
    }

    private static Failure failed(String what, RuntimeException why) {
        return Failure.of(Exit.FAILED, "", what + ": " + Tool.words(why));
    }

    private static void list(Terminal terminal, Arguments given, AdminTransactions states) {
        var filter = new AdminTransactions.Filter(List.of(), List.of(), given.number("--duration-filter", -1),
                given.get("--transactional-id-pattern", null));
        var table = new TabbedTable("TransactionalId", "Coordinator", "ProducerId", "TransactionState");
        try {
            for (var each : states.list(filter)) {
                table.row(each.transaction().transactionalId(), each.coordinator(), each.transaction().producerId(),
                        each.transaction().transactionState());
            }
        } catch (Refused e) {
            throw failed("Failed to list transactions", e);
        }
        table.print(terminal.out());
    }

    private static void describe(Terminal terminal, String id, AdminTransactions states) {
        AdminTransactions.Described found;
        try {
            found = states.describe(id);
        } catch (Refused e) {
            throw failed("Failed to describe transaction state of transactional-id `" + id + "`", e);
        }
        var it = found.transaction();
        boolean isOpen = it.transactionStartTimeMs() >= 0;
        var partitions = new ArrayList<String>();
        for (var topic : it.topics()) {
            for (int each : topic.partitions()) partitions.add(topic.topic() + "-" + each);
        }
        new TabbedTable("CoordinatorId", "TransactionalId", "ProducerId", "ProducerEpoch", "TransactionState",
                "TransactionTimeoutMs", "CurrentTransactionStartTimeMs", "TransactionDurationMs", "TopicPartitions")
                .row(found.coordinator(), id, it.producerId(), it.producerEpoch(), it.transactionState(),
                        it.transactionTimeoutMs(), isOpen ? it.transactionStartTimeMs() : NONE,
                        isOpen ? System.currentTimeMillis() - it.transactionStartTimeMs() : NONE,
                        String.join(",", partitions))
                .print(terminal.out());
    }

    private static TopicPartition at(Arguments given) {
        return new TopicPartition(given.get("--topic", ""), given.integer("--partition", 0));
    }

    private static void producers(Terminal terminal, Arguments given, AdminTransactions states) {
        int broker = given.integer("--broker-id", AdminTransactions.LEADER);
        var table = new TabbedTable("ProducerId", "ProducerEpoch", "LatestCoordinatorEpoch", "LastSequence",
                "LastTimestamp", "CurrentTransactionStartOffset");
        try {
            for (var each : states.producersOfLed(at(given), broker)) {
                table.row(each.producerId(), each.producerEpoch(), each.coordinatorEpoch(), each.lastSequence(),
                        each.lastTimestamp(),
                        each.currentTxnStartOffset() < 0 ? NONE : each.currentTxnStartOffset());
            }
        } catch (Refused e) {
            throw failed("Failed to describe producers for partition " + at(given) + " on broker "
                    + (broker == AdminTransactions.LEADER ? "leader" : broker), e);
        }
        table.print(terminal.out());
    }

    private static void abort(Arguments given, AdminTransactions states) {
        TopicPartition partition = at(given);
        if (!given.has("--start-offset") && !given.has("--producer-id")) {
            throw Failure.of(Exit.FAILED, "",
                    "abort needs --start-offset, or all of --producer-id, --producer-epoch and --coordinator-epoch.");
        }
        if (given.has("--start-offset")) {
            DescribeProducersResponse.Producer it = openAt(partition, given.number("--start-offset", 0), states);
            abort(partition, it.producerId(), (short) it.producerEpoch(), Math.max(0, it.coordinatorEpoch()), states);
            return;
        }
        for (String each : List.of("--producer-epoch", "--coordinator-epoch")) {
            if (!given.has(each)) throw Failure.of(Exit.FAILED, "", "Missing required argument " + each);
        }
        abort(partition, given.number("--producer-id", 0), given.small("--producer-epoch", 0),
                given.integer("--coordinator-epoch", 0), states);
    }

    private static DescribeProducersResponse.Producer openAt(
            TopicPartition partition, long offset, AdminTransactions states) {
        try {
            for (var each : states.producersOfLed(partition, AdminTransactions.LEADER)) {
                if (each.currentTxnStartOffset() == offset) return each;
            }
        } catch (Refused e) {
            throw failed("Failed to validate producer state for partition " + partition, e);
        }
        throw Failure.of(Exit.FAILED, "", "Could not find any open transactions starting at offset " + offset
                + " on partition " + partition);
    }

    private static void abort(
            TopicPartition partition, long producerId, short epoch, int coordinatorEpoch, AdminTransactions states) {
        try {
            states.abort(partition, producerId, epoch, coordinatorEpoch);
        } catch (Refused e) {
            throw failed("Failed to abort transaction AbortTransactionSpec(topicPartition=" + partition
                    + ", producerId=" + producerId + ", producerEpoch=" + epoch + ", coordinatorEpoch="
                    + coordinatorEpoch + ")", e);
        }
    }

    private static void terminate(String id, AdminTransactions states) {
        try {
            states.fence(id);
        } catch (Refused e) {
            throw failed("Failed to force terminate transactionalId `" + id + "`", e);
        }
    }
}
