package moldau.trials.simulation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.base.Endpoint;
import moldau.base.sim.Chance;
import moldau.client.TopicPartition;
import moldau.trials.past.ClusterPast;
import moldau.trials.past.CoordinatorPast;
import moldau.trials.past.LogPast;
import moldau.trials.past.PastRecord;
import moldau.trials.past.PastTrait;
import moldau.trials.past.TopicPast;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.record.ConfigRecord;

/// Lets a run begin with a [ClusterPast]. Its records are entered in the ledgers as acknowledged, so all that is
/// promised of new records is promised of them too.
final class SeedPast {
    /// The life of the producer of old records, apart from those of the run's own producers.
    static final int LIFE = -1;
    static final String BEGAN_OLD = "the cluster began with a past";

    private final Stage stage;
    private final Cluster cluster;
    private final ClusterPast past;
    private final Chance chance;

    SeedPast(Stage stage, Cluster cluster) {
        Map<Integer, Endpoint> brokers = cluster.brokers().stream()
                .collect(Collectors.toMap(Machine::id, cluster::endpoint));
        this.stage = stage;
        this.cluster = cluster;
        this.chance = new Chance(stage.plan().seed(), "past topics", 0);
        this.past = new ClusterPast(stage.plan().seed(), cluster.machine(1).host().clock().wallMs(), brokers,
                stage.profile().storage().inSyncMin(), stage.plan().release().bootstrap());
    }

    /// Called before the machines start.
    void install(Founder founder, Operators operators, ReplicaLedger replicas) {
        founder.plainTopics().forEach(this::addPlain);
        if (operators.tended() != null) addTended(operators.tended());
        if (operators.accounts() != null) {
            add(Accounts.wish(stage), Set.of(PastTrait.TRANSACTIONS, PastTrait.COMPACTED),
                    operators.accounts()::inherit);
        }
        if (operators.everything() != null) operators.everything().inherit(this);
        CoordinatorPast.addTo(past, cluster.brokers().getFirst().file(), stage.profile().storage().replicas(),
                operators.accounts() == null ? List.of() : operators.accounts().transactionalIds());
        for (TopicPast topic : past.topics()) {
            for (int i = 0; i < topic.logs().size(); i++) {
                LogPast log = topic.logs().get(i);
                var name = new TopicPartition(topic.name(), i);
                replicas.inherited(new LogId(topic.id(), i), log.endOffset());
                stage.starts().requested(name, log.startOffset());
                stage.ledger().startsAt(name, log.startOffset());
                stage.group().startsAt(name, log.startOffset());
                stage.says(name + " has the offsets from " + log.startOffset() + " to " + log.endOffset());
            }
        }
        cluster.machines().forEach(each -> each.inherit(past));
        stage.reached().saw(BEGAN_OLD);
    }

    private void addPlain(CreateTopicsRequest.Topic wish) {
        add(wish, Set.of(PastTrait.OLD_FORMATS), (index, blank) -> {
            var partition = new TopicPartition(wish.name(), index);
            long record = stage.ledger().sending(partition, LIFE);
            stage.ledger().acknowledged(record, blank.offset());
            return blank.with(null, Tag.of(record, partition, 0));
        });
    }

    private void addTended(Tended tended) {
        Set<PastTrait> traits = chance.below(4) == 0 ? Set.of(PastTrait.OLD_FORMATS)
                : Set.of(PastTrait.OLD_FORMATS, PastTrait.COMPACTED);
        tended.inherited(add(TopicTunings.wish(Tended.NAME, stage.profile(), chance), traits, tended::inherit));
    }

    /// The cluster has these settings from the start.
    void configure(IncrementalAlterConfigsRequest changes) {
        for (var resource : changes.resources()) {
            for (var each : resource.configs()) {
                past.set(new ConfigRecord(resource.resourceType(), resource.resourceName(), each.name(), each.value()));
            }
        }
    }

    TopicPast add(CreateTopicsRequest.Topic wish, Set<PastTrait> traits, PastRecord.Author author) {
        Map<String, String> settings = wish.configs().stream().collect(Collectors.toMap(
                CreateTopicsRequest.Config::name, CreateTopicsRequest.Config::value, (_, last) -> last));
        return past.add(wish.name(), wish.numPartitions(), wish.replicationFactor(), settings, traits, author);
    }
}
