package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Endpoint;
import moldau.base.sim.SimHost;
import moldau.client.net.Links;
import moldau.state.cluster.PartitionImage;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterReplicaLogDirsRequest;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.Request;

/// Deletes records of [Accounts], gives it other replicas and leaders and moves it between directories, whatever
/// transactions are open. It does not look at answers: what it asked for may be refused, lost, or done.
final class AccountsOperator {
    static final List<FaultKind> KINDS =
            List.of(FaultKind.DELETE_RECORDS, FaultKind.REPLICATE, FaultKind.ELECT, FaultKind.MOVE);
    /// So many of the newest records a deletion leaves at most: it often cuts into an open transaction.
    private static final int LEFT_MAX = 150;

    private final Stage stage;
    private final Cluster cluster;
    private final Accounts accounts;
    private final SimHost host;
    private Links links;

    AccountsOperator(Stage stage, Cluster cluster, Accounts accounts) {
        this.stage = stage;
        this.cluster = cluster;
        this.accounts = accounts;
        this.host = stage.universe().host("bookkeeper");
    }

    void start() {
        links = stage.links(host.boot(1));
    }

    /// @return false if there is nothing to do it to
    boolean happen(Fault fault) {
        int index = fault.victim() % Accounts.PARTITIONS;
        Endpoint leader = accounts.leader(index);
        if (leader == null) return false;
        switch (fault.kind()) {
            case DELETE_RECORDS -> deleteRecords(fault, index, leader);
            case REPLICATE -> replicate(fault, index, leader);
            case ELECT -> ask(leader, ElectLeadersRequest.DEFAULT.withTopicPartitions(
                    List.of(new ElectLeadersRequest.TopicPartitions(Accounts.NAME, List.of(index)))));
            case MOVE -> move(fault, index);
            default -> throw new AssertionError(fault.kind());
        }
        return true;
    }

    private void deleteRecords(Fault fault, int index, Endpoint leader) {
        long offset = Math.max(0, accounts.ledger().acknowledgedEnd(index) - fault.other() % LEFT_MAX);
        ask(leader, DeleteRecordsRequest.DEFAULT.withTopics(List.of(new DeleteRecordsRequest.Topic(Accounts.NAME,
                List.of(new DeleteRecordsRequest.Partition(index, offset))))));
    }

    private void replicate(Fault fault, int index, Endpoint leader) {
        var rest = new ArrayList<Integer>();
        for (Machine each : cluster.brokers()) rest.add(each.id());
        var picked = new ArrayList<Integer>();
        for (int left = fault.other(); picked.size() < stage.profile().storage().replicas(); left /= 4) {
            picked.add(rest.remove(left % rest.size()));
        }
        ask(leader, AlterPartitionReassignmentsRequest.DEFAULT.withTopics(List.of(
                new AlterPartitionReassignmentsRequest.Topic(Accounts.NAME, List.of(
                        new AlterPartitionReassignmentsRequest.Partition(index, picked))))));
    }

    private void move(Fault fault, int index) {
        PartitionImage partition = accounts.partition(index);
        int replica = (fault.victim() >> 4) % partition.replicas().size();
        Machine machine = cluster.machine(partition.replicas().get(replica));
        String path = machine.dirs().get(fault.other() % machine.dirs().size()).path();
        ask(cluster.endpoint(machine), AlterReplicaLogDirsRequest.DEFAULT.withDirs(List.of(
                new AlterReplicaLogDirsRequest.Dir(path, List.of(
                        new AlterReplicaLogDirsRequest.Topic(Accounts.NAME, List.of(index)))))));
    }

    private void ask(Endpoint at, Request request) {
        stage.says("operator asks " + at + ": " + request);
        links.ask(at, request).whenComplete((answer, failure) ->
                stage.says("operator heard " + (failure == null ? answer : failure)));
    }
}
