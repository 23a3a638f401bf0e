package moldau.broker.api;

import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.coordinator.ProducerIds;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;

/// Hands out producer ids for idempotent producers (KIP-98, behaviour 58); those of transactional ones are
/// their coordinator's.
public final class InitProducerId implements Handler {
    private final ProducerIds[] ids;
    private final Transactions transactions;

    /// @param ids one for each loop
    InitProducerId(ProducerIds[] ids, Transactions transactions) {
        this.ids = ids;
        this.transactions = transactions;
    }

    @Override
    public void handle(Request request, Responder responder) {
        InitProducerIdRequest body = Bodies.read(request, InitProducerIdRequest::read);
        if ((body.producerId() == Batch.NO_PRODUCER_ID) != (body.producerEpoch() == Batch.NO_PRODUCER_EPOCH)) {
            responder.send(InitProducerIdResponse.DEFAULT.withErrorCode(Errors.INVALID_REQUEST)
                    .withProducerId(Batch.NO_PRODUCER_ID).withProducerEpoch(Batch.NO_PRODUCER_EPOCH)::write);
            return;
        }
        if (body.transactionalId() != null) {
            transactions.init(request, body, responder);
            return;
        }
        ids[request.loop().index()].next((id, error) -> responder.send(InitProducerIdResponse.DEFAULT
                .withErrorCode(error)
                .withProducerId(id)
                .withProducerEpoch((short) (error == Errors.NONE ? 0 : -1))::write));
    }
}
