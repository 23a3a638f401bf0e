package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.base.sim.Chance;
import moldau.base.sim.Universe;
import moldau.client.net.Links;
import moldau.trials.operator.TopicModel.Written;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Idempotent producers that write while commands run. Each acknowledged record goes into the model.
final class ProducerLoad {
    private static final short PRODUCE_BY_NAME = 12;
    private static final long RETRY_NANOS = 50_000_000L;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Universe universe;
    private final Chance chance;
    private final List<Sender> senders = new ArrayList<>();
    private int running;
    private int written;

    ProducerLoad(Universe universe) {
        this.universe = universe;
        this.chance = new Chance(universe.seed(), "load", 0);
    }

    /// Lets the producers of the chosen writable topics send a few batches, about `paceNanos` apart.
    void start(OperatedSite site, BiPredicate<OperatedSite, String> isChosen, long paceNanos) {
        for (TopicModel topic : site.model.writable()) {
            if (!isChosen.test(site, topic.name)) continue;
            if (senders.stream().noneMatch(each -> each.topic == topic && !each.hasMoved)) {
                senders.add(new Sender(site, topic));
            }
            for (Sender each : senders) if (each.topic == topic) each.start(chance.below(3), paceNanos);
        }
    }

    /// Sends a record that no model has, and returns the error code.
    static short tryOnce(OperatedSite site, String topic) {
        Links links = site.admin.links();
        var builder = new BatchBuilder();
        builder.append(links.wallMs(), null, new byte[1]);
        var data = ProduceRequest.Topic.DEFAULT.withName(topic)
                .withPartitionData(List.of(new ProduceRequest.Partition(0, builder.build(Head.DEFAULT))));
        var request = new ProduceRequest(null, (short) -1, 5_000, List.of(data));
        var answer = (ProduceResponse) links.await(links.ask(site.leader(topic, 0), request, PRODUCE_BY_NAME));
        return answer.responses().getFirst().partitionResponses().getFirst().errorCode();
    }

    void awaitEnd() {
        assertTrue(universe.runUntil(() -> running == 0, PATIENCE_NANOS), "a writable topic takes no records");
    }

    /// Lets the producers of a topic go on in its copy, with the ids and sequences that they have.
    void move(TopicModel from, OperatedSite site, TopicModel to) {
        for (Sender each : senders) {
            if (each.topic != from) continue;
            each.site = site;
            each.topic = to;
            each.hasMoved = true;
        }
    }

    /// Ends the producers of a topic that becomes read-only.
    void stop(TopicModel topic) {
        senders.removeIf(each -> each.topic == topic);
    }

    private final class Sender {
        private OperatedSite site;
        private TopicModel topic;
        private boolean hasMoved;
        private InitProducerIdResponse identity;
        private int[] sequences;
        private int batchesLeft;
        private long paceNanos;

        Sender(OperatedSite site, TopicModel topic) {
            this.site = site;
            this.topic = topic;
        }

        void start(int batches, long pace) {
            batchesLeft = batches;
            paceNanos = pace;
            running++;
            next();
        }

        private void next() {
            if (batchesLeft == 0) running--;
            else universe.after(chance.below(2 * paceNanos), identity == null ? this::getId : this::send);
        }

        private void getId() {
            ask(site.leader(topic.name, 0), InitProducerIdRequest.DEFAULT.withTransactionalId(null), answer -> {
                var given = (InitProducerIdResponse) answer;
                if (given.errorCode() != Errors.NONE) {
                    universe.after(RETRY_NANOS, this::getId);
                    return;
                }
                identity = given;
                sequences = new int[topic.partitions.size()];
                next();
            });
        }

        private void send() {
            int partition = chance.below(sequences.length);
            var records = new ArrayList<Written>();
            for (int i = 0, count = 1 + chance.below(4) / 3; i < count; i++) {
                records.add(new Written(i, site.admin.links().wallMs(), site + "-" + ++written));
            }
            send(partition, records);
        }

        /// @param records with offsets from 0
        private void send(int partition, List<Written> records) {
            var builder = new BatchBuilder();
            records.forEach(it -> builder.append(it.timestampMs(), null, it.value().getBytes(StandardCharsets.UTF_8)));
            var head = Head.DEFAULT.withProducer(identity.producerId(), identity.producerEpoch(), sequences[partition]);
            var data = ProduceRequest.Topic.DEFAULT.withName(topic.name)
                    .withPartitionData(List.of(new ProduceRequest.Partition(partition, builder.build(head))));
            ask(site.leader(topic.name, partition), new ProduceRequest(null, (short) -1, 5_000, List.of(data)), it ->
                    answered(records, ((ProduceResponse) it).responses().getFirst().partitionResponses().getFirst()));
        }

        private void answered(List<Written> records, ProduceResponse.Partition answer) {
            if (Errors.retriable(answer.errorCode())) {
                universe.after(RETRY_NANOS, () -> send(answer.index(), records));
                return;
            }
            // A producer that has followed a failover is told if some of its records are missing.
            if (hasMoved && answer.errorCode() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER) {
                identity = null;
            } else {
                assertEquals(Errors.NONE, answer.errorCode(), () -> site + " refuses a producer of " + topic.name);
                records.forEach(it -> topic.partitions.get(answer.index()).insert(
                        new Written(answer.baseOffset() + it.offset(), it.timestampMs(), it.value())));
                sequences[answer.index()] += records.size();
                batchesLeft--;
            }
            next();
        }

        /// A future would swallow what a check throws, so the answer is looked at outside of it.
        private void ask(Endpoint at, Request request, Consumer<Response> then) {
            var answer = site.admin.links().ask(at, request, PRODUCE_BY_NAME);
            answer.whenComplete((_, _) -> universe.after(0, () -> then.accept(answer.join())));
        }
    }
}
