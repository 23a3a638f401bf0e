package moldau.broker.api;

import moldau.base.audit.Audit;
import moldau.broker.audit.Actors;
import moldau.broker.audit.FirstUses;
import moldau.broker.audit.NodeAudit;
import moldau.broker.audit.SchemaWrites;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.observer.ClientObserver;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.message.ProduceRequest;

/// Appends record batches (behaviours 32-60). Each partition's batch goes to the loop that owns the
/// partition; what waits for what is in [Producing]. One instance serves all loops.
public final class Produce implements Handler {
    /// From this version on topics go by id (KIP-516).
    private static final int TOPIC_IDS = 13;
    /// Apache's own tools that write to internal topics call themselves so.
    private static final String ADMIN_CLIENT = "__admin_client";

    private final Shards shards;
    private final Handover[] handovers;
    private final ProduceAnswers answers;
    private final FirstBatches firstBatches;
    private final FirstUses uses;
    private final ClientObserver observer;
    private final SchemaWrites schemaWrites;

    /// @param answers who turns what became of the batches into a response
    /// @param participations one for each shard
    Produce(Shards shards, ProduceAnswers answers, Participation[] participations, SchemaIds schemaIds,
            FirstBatches firstBatches, NodeAudit audit, ClientObserver observer) {
        this.observer = observer;
        this.uses = audit.uses();
        this.schemaWrites = audit.schemas();
        this.shards = shards;
        this.answers = answers;
        this.firstBatches = firstBatches;
        this.handovers = new Handover[shards.count()];
        for (int i = 0; i < handovers.length; i++) {
            var appends = new Appends(shards.at(i), participations[i], schemaIds);
            handovers[i] = new Handover(shards.at(i), appends, handovers);
        }
    }

    @Override
    public void handle(Request request, Responder responder) {
        ProduceRequest body = Bodies.read(request, ProduceRequest::read);
        Shard home = shards.on(request.loop());
        var producing = new Producing(request, body, responder, home, answers, firstBatches, observer);
        boolean legalAcks = body.acks() == -1 || body.acks() == 0 || body.acks() == 1;
        long owners = 0;
        for (ProduceRequest.Topic topic : body.topicData()) {
            TopicImage image = request.version() >= TOPIC_IDS
                    ? home.image().topic(topic.topicId())
                    : home.image().topic(topic.name());
            short wrong = !legalAcks ? Errors.INVALID_REQUIRED_ACKS : check(request, topic, image);
            if (wrong == Errors.NONE) uses.writes(request, image.name());
            boolean isWatched = wrong == Errors.NONE && schemaWrites.watches(request, image.name());
            for (ProduceRequest.Partition row : topic.partitionData()) {
                Producing.Part part = producing.part(topic, row);
                if (wrong != Errors.NONE) {
                    part.refuse(wrong, null);
                } else if (isWatched && !watch(producing, part, row, request)) {
                    part.refuse(Errors.POLICY_VIOLATION, Audit.REFUSAL);
                } else {
                    owners |= 1L << hand(part, image, row, request).loop().index();
                }
            }
        }
        request.client().uses(owners);
        home.whenWritten(producing);
    }

    private static short check(Request request, ProduceRequest.Topic topic, TopicImage image) {
        if (image == null) {
            return request.version() >= TOPIC_IDS
                    ? Errors.UNKNOWN_TOPIC_ID
                    : Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (CoordinatorTopics.has(image.name()) && !request.clientId().equals(ADMIN_CLIENT)) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        return Errors.NONE;
    }

    /// Sees to it that the audit log learns what becomes of a batch of schemas.
    ///
    /// @return whether the batch may be appended
    private boolean watch(Producing producing, Producing.Part part, ProduceRequest.Partition row, Request request) {
        if (row.records() == null) return true;
        SchemaWrites.Write write = schemaWrites.begin(Actors.of(request), row.records(), !producing.isAudited());
        part.auditedAs(write);
        return !write.isRefused();
    }

    /// @return the owner of the partition
    private Shard hand(Producing.Part part, TopicImage topic, ProduceRequest.Partition row, Request request) {
        Shard owner = shards.of(topic.id(), row.index());
        part.of(topic);
        if (row.records() == null) part.refuse(Errors.INVALID_RECORD, "no records");
        else handovers[request.loop().index()].append(owner, part, row.records(), request);
        return owner;
    }
}
