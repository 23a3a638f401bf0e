package moldau.client.engine.producer;

import moldau.base.Saturating;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.ClientEvent;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.Response;

/// Gets a [ProducerIdentity] for a producer that is idempotent and has no transactions: any broker gives one. On the
/// loop.
final class ProducerIdRequests {
    private final Links links;
    private final Leaders leaders;
    private final Accumulator gathered;
    private final ProducerIdentity identity;
    private final SenderAlarm alarm;
    private int failures;

    ProducerIdRequests(Links links, Leaders leaders, Accumulator gathered, ProducerIdentity identity,
            SenderAlarm alarm) {
        this.links = links;
        this.leaders = leaders;
        this.gathered = gathered;
        this.identity = identity;
        this.alarm = alarm;
    }

    /// Returns whether the producer has an id, and requests one if records need it. The caller holds the lock.
    boolean haveId() {
        if (identity.isKnown(gathered)) return true;
        if (!gathered.isEmpty() && identity.wantsAsking()) {
            var request = InitProducerIdRequest.DEFAULT.withTransactionTimeoutMs(Integer.MAX_VALUE);
            links.askSomebody(request, leaders.endpoints()).whenComplete(this::answered);
        }
        return false;
    }

    private void answered(Response response, Throwable failure) {
        var answer = (InitProducerIdResponse) response;
        if (failure instanceof Unreachable || failure == null && Errors.retriable(answer.errorCode())) {
            if (failure == null) {
                links.log().tell(ClientEvent.PRODUCER_WAITS,
                        "Nothing is sent, because the producer gets no id: " + Errors.message(answer.errorCode()));
            }
            long pauseNanos = links.patience().retry().nanos(++failures, links.random());
            links.loop().at(Saturating.plus(links.nowNanos(), pauseNanos), this::retryRequest);
            return;
        }
        failures = 0;
        synchronized (gathered) {
            if (failure == null && answer.errorCode() == Errors.NONE) {
                identity.become(answer.producerId(), answer.producerEpoch());
            } else {
                // The next record triggers a new request, because a missing ACL may be granted meanwhile.
                identity.askAgain();
                gathered.failAll(failure == null ? new Refused(answer.errorCode(), "producer id", null)
                        : failure instanceof RuntimeException e ? e : new IllegalStateException(failure));
            }
            alarm.wake();
        }
    }

    private void retryRequest() {
        synchronized (gathered) {
            identity.askAgain();
            alarm.wake();
        }
    }
}
