package moldau.test;

import moldau.base.Clock;
import moldau.base.Disk;
import moldau.base.Task;
import moldau.broker.connection.Apis;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.wire.Errors;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ProduceRequest;

/// Wraps the request handlers of an event loop, and applies the faults that a test has injected.
record FaultyApis(Apis handlers, OrderedFaults faults, Clock clock) implements Apis {
    private static final String ORDERED = "the test injected this fault";

    @Override
    public void handle(Request request, Responder responder) {
        OrderedFault fault = faults.next(request.api());
        if (fault == null) {
            handlers.handle(request, responder);
            return;
        }
        var question = request.api().readRequest(new WireReader(request.body().duplicate()), request.version());
        if (question instanceof FetchRequest fetch) {
            if (isOfReplica(fetch)) {
                handlers.handle(request, responder);
                return;
            }
            // An incremental fetch may list no partitions to fail. Dropping its session makes the client send a full
            // fetch.
            if (fetch.sessionEpoch() > 0 && fault.effect() instanceof OrderedFault.Refusal) {
                responder.send(FetchResponse.DEFAULT.withErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND)::write);
                return;
            }
        }
        if (!fault.strike()) {
            handle(request, responder);
            return;
        }
        switch (fault.effect()) {
            case OrderedFault.Refusal _ when question instanceof ProduceRequest it
                    && it.acks() == 0 -> responder.close(ORDERED);
            case OrderedFault.Refusal(short error) -> responder.send(ErrorResponses.to(question, request.version(),
                    error)::write);
            case OrderedFault.Loss _ -> handlers.handle(request, new Losing(responder));
            case OrderedFault.Delay(long nanos) -> handlers.handle(request,
                    new Delaying(request, responder, clock, nanos));
        }
    }

    @Override
    public void borrowEnds() {
        handlers.borrowEnds();
    }

    static boolean isOfReplica(FetchRequest fetch) {
        return fetch.replicaId() >= 0 || fetch.replicaState().replicaId() >= 0;
    }

    private record Losing(Responder client) implements Responder {
        @Override
        public void send(Body body) {
            client.close(ORDERED);
        }

        @Override
        public void nothing() {
            client.close(ORDERED);
        }

        @Override
        public void close(String why) {
            client.close(why);
        }

        @Override
        public void whenGone(Task task) {
            client.whenGone(task);
        }
    }

    private record Delaying(Request request, Responder client, Clock clock, long nanos) implements Responder {
        /// Serializes the response before the delay, because its buffers are only borrowed.
        @Override
        public void send(Body body) {
            var out = new WireWriter().begin();
            body.write(out, request.version());
            byte[] answer = out.toBytes();
            for (Object each : out.takePieces()) if (each instanceof Disk.Slice slice) slice.release();
            var timer = request.loop().at(clock.nowNanos() + nanos, () -> client.send((later, _) -> later.raw(answer)));
            client.whenGone(timer::cancel);
        }

        @Override
        public void nothing() {
            client.nothing();
        }

        @Override
        public void close(String why) {
            client.close(why);
        }

        @Override
        public void whenGone(Task task) {
            client.whenGone(task);
        }
    }
}
