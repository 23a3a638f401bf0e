package moldau.cli.race.generator;

import java.io.IOException;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;

/// The id and epoch of an idempotent producer.
record ProducerId(long id, short epoch) {
    private static final int ATTEMPTS_MAX = 600;
    private static final int RETRY_MS = 100;

    /// Sends InitProducerId with retries. A new broker has no ids until the controller has allocated it a block.
    static ProducerId from(ClusterAdmin admin) throws IOException, InterruptedException {
        var request = InitProducerIdRequest.DEFAULT.withTransactionalId(null)
                .withTransactionTimeoutMs(Integer.MAX_VALUE);
        for (int attempt = 1; ; attempt++) {
            var response = admin.links().askAny(request, InitProducerIdResponse.class);
            short error = response.errorCode();
            if (error == Errors.NONE) return new ProducerId(response.producerId(), response.producerEpoch());
            if (!Errors.retriable(error) || attempt == ATTEMPTS_MAX) {
                throw new IOException("a producer got no id: " + Errors.name(error));
            }
            Thread.sleep(RETRY_MS);
        }
    }
}
