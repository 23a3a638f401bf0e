package moldau.broker.api;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.access.Access;
import moldau.broker.access.Policy;
import moldau.broker.access.Rights;
import moldau.broker.access.Screened;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.state.cluster.ClusterImage;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.Response;

/// Stands before a handler on a node with an authorizer: what the asker may not ask is taken out of the
/// question and answered here; the handler gets the rest, and never learns who asked.
final class Guarded implements Handler {
    private final Api api;
    private final Handler handler;
    private final Policy policy;
    private final Function<Loop, ClusterImage> images;
    private final Rights.Right right;

    private Guarded(Api api, Handler handler, Policy policy, Function<Loop, ClusterImage> images) {
        this.api = api;
        this.handler = handler;
        this.policy = policy;
        this.images = images;
        this.right = Rights.of(api);
    }

    /// The same table, guarded if there is an authorizer.
    ///
    /// @param policy null without one
    /// @param images as of now, on a loop
    static Map<Api, Handler> all(Map<Api, Handler> table, Policy policy, Function<Loop, ClusterImage> images) {
        if (policy == null) return table;
        var guarded = new EnumMap<Api, Handler>(Api.class);
        table.forEach((api, handler) -> guarded.put(api, Rights.of(api) instanceof Rights.Right.None
                ? handler : new Guarded(api, handler, policy, images)));
        return guarded;
    }

    @Override
    public void handle(Request request, Responder responder) {
        ClusterImage image = images.apply(request.loop());
        var access = new Access(image, policy, request);
        if (access.isUnbounded()) {
            handler.handle(request, responder);
            return;
        }
        moldau.wire.message.Request question = read(request);
        Screened screened = Rights.screen(right, access, question);
        access.audit();
        if (screened.refusal() != null) {
            refuse(question, screened.refusal(), responder);
        } else if (screened.completed() == null) {
            if (api == Api.FETCH || api == Api.SHARE_FETCH || api == Api.SHARE_ACKNOWLEDGE) {
                request.readingOnly(access.readable());
            }
            if (api == Api.STREAMS_GROUP_HEARTBEAT) request.creatingOnly(access::mayCreate);
            handler.handle(request, responder);
        } else {
            handler.handle(request.with(bytes(screened.question(), request.version())),
                    new Completing(request, responder, screened.completed()));
        }
    }

    /// The body stays as it was for the handler.
    private moldau.wire.message.Request read(Request request) {
        return api.readRequest(new WireReader(request.body().duplicate()), request.version());
    }

    private static ByteBuffer bytes(moldau.wire.message.Request question, int version) {
        var out = new WireWriter().begin();
        question.write(out, version);
        return ByteBuffer.wrap(out.toBytes());
    }

    /// Who wants no answer learns by the end of the connection that something went wrong (behaviour 51).
    private static void refuse(moldau.wire.message.Request question, Response refusal, Responder responder) {
        if (question instanceof ProduceRequest it && it.acks() == 0) {
            responder.close("produced without a right and with acks=0");
        } else {
            responder.send(refusal::write);
        }
    }

    /// Puts the refused parts back into the answer.
    private static final class Completing implements Responder {
        private final Request request;
        private final Responder outer;
        private final UnaryOperator<Response> completed;

        Completing(Request request, Responder outer, UnaryOperator<Response> completed) {
            this.request = request;
            this.outer = outer;
            this.completed = completed;
        }

        @Override
        public void send(Body body) {
            var out = new WireWriter().begin();
            body.write(out, request.version());
            var in = new WireReader(ByteBuffer.wrap(out.toBytes()));
            outer.send(completed.apply(request.api().readResponse(in, request.version()))::write);
        }

        @Override
        public void nothing() {
            outer.close("produced without a right and with acks=0");
        }

        @Override
        public void close(String why) {
            outer.close(why);
        }

        @Override
        public void whenGone(Task task) {
            outer.whenGone(task);
        }
    }
}
