package moldau.trials.contract;

import java.util.List;

/// An observation that is meant to differ between the two libraries.
///
/// @param situation how its row in `differences.md` begins
/// @param choice a pattern that one of the run's choices must match; empty for any run
/// @param observation a pattern for `subject: Apache's => ours`, where `-` stands for nothing
record ContractDifference(String situation, String choice, String observation) {
    static final List<ContractDifference> ALL = List.of(
            of("plug-ins when a client closes", "(admin .* close: [2-4] => 1|(producer|trans).* close: \\d\\d => 5)"),
            of("`listGroups` finds", "admin .*Groups..: later KafkaException => later (IllegalState|Timeout)Exception"),
            of("`close` follows `commitAsync`", "consumer .*, commitAsync.* onCommit: - => 1"),
            of("`partitionsFor` of a closed", ".* closed, partitionsFor.*: KafkaException => TimeoutException"),
            of("`send` in a transaction that",
                    "transactional (new|ready|without a cluster), send\\(.*(serialize|partition|onAck\\w+): .*"),
            of("a processor throws a `ClassCastException`", "ClassCastException in (process a|partitioner), .*"),
            of("a processor throws a `ClassCastException`", "ClassCastException in store.serialize, handlers: .*"),
            of("`clientInstanceIds`", ".*, clientInstanceIds.* => IllegalStateException"),
            of("`KafkaStreams.query` on a global", ".*, query\\(.* names: .* UNKNOWN_QUERY_TYPE => .* global null"),
            of("`queryMetadataForKey` for a global",
                    "the listener of REBALANCING, queryMetadataForKey.* names: unavailable .* => 127.0.0.1 .*"),
            of("a store cannot be read yet", ".*: InvalidStateStoreException => StateStoreMigratedException"),
            of("a thread is added", "a second thread gets half of each topic: false => true"),
            of("a processor writes in `close()`", "rows after a restart: .a, b, c. => .a, b, c, closed."),
            of("persistent stores after a crash", "unlogged rows after the outage: .(c, )?z. => .a, b, (c, )?z."),
            of("the exception that the uncaught",
                    ".*, uncaught: \\[(StreamsException of )+(the fault|StreamsException of the fault)] => \\[\\2]"));

    private static ContractDifference of(String situation, String observation) {
        return new ContractDifference(situation, "", observation);
    }

    boolean explains(List<String> choices, String line) {
        return line.matches(observation) && (choice.isEmpty() || choices.stream().anyMatch(it -> it.matches(choice)));
    }
}
