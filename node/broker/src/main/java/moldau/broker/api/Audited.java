package moldau.broker.api;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.audit.Actors;
import moldau.broker.audit.Changes;
import moldau.broker.audit.FailedChanges;
import moldau.broker.audit.FirstUses;
import moldau.broker.audit.NodeAudit;
import moldau.broker.audit.OpenChanges;
import moldau.broker.connection.Asker;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.state.cluster.ClusterImage;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.Response;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Wraps the handlers of changes on a node with an audit log. It runs before [Guarded], so that it sees the whole
/// request and the whole response. A change is thus recorded by the node that its client talks to.
final class Audited implements Handler {
    private final Handler handler;
    private final NodeAudit audit;
    private final Function<Loop, ClusterImage> images;

    private Audited(Handler handler, NodeAudit audit, Function<Loop, ClusterImage> images) {
        this.handler = handler;
        this.audit = audit;
        this.images = images;
    }

    /// The same table, audited if there is an audit log.
    static Map<Api, Handler> all(Map<Api, Handler> table, NodeAudit audit, Function<Loop, ClusterImage> images) {
        if (!audit.log().isOn()) return table;
        var audited = new EnumMap<>(table);
        audited.replaceAll((api, handler) -> Changes.mayBeOf(api) ? new Audited(handler, audit, images) : handler);
        return audited;
    }

    @Override
    public void handle(Request request, Responder responder) {
        moldau.wire.message.Request question = Bodies.read(request, request.api()::readRequest);
        boolean isRoutine = question instanceof WriteTxnMarkersRequest it && it.restores().isEmpty()
                && FirstUses.isCoordinator(request);
        if (!isRoutine && Changes.isOne(question)) change(request, question, responder);
        else handler.handle(request, responder);
    }

    /// Whether this class writes the audit entries for the responder's request, including those for denials.
    static boolean watches(Responder responder) {
        return responder instanceof Watched;
    }

    /// The request of this responder will be handled again from its beginning.
    static void postponed(Responder responder) {
        if (responder instanceof Watched it) it.open.withdraw();
    }

    private void change(Request request, moldau.wire.message.Request question, Responder responder) {
        ClusterImage image = images.apply(request.loop());
        OpenChanges.Open open = audit.changes().begin(Actors.ofChange(request), question, image);
        var watched = new Watched(request, question, responder, open);
        responder.whenGone(watched::abandoned);
        Response refusal = audit.log().refusesChanges() ? FailedChanges.refusal(question) : null;
        if (refusal != null) {
            watched.send(refusal::write);
            return;
        }
        handler.handle(request, watched);
        // The controller audits the requests that a node sends in its own name.
        if (request.asker() == Asker.SELF) open.withdraw();
    }

    /// Reads the outcome from the response on its way out.
    private final class Watched implements Responder {
        private final Request request;
        private final moldau.wire.message.Request question;
        private final Responder outer;
        private final OpenChanges.Open open;

        Watched(Request request, moldau.wire.message.Request question, Responder outer, OpenChanges.Open open) {
            this.request = request;
            this.question = question;
            this.outer = outer;
            this.open = open;
        }

        void abandoned() {
            open.abandoned(request);
        }

        @Override
        public void send(Body body) {
            var out = new WireWriter().begin();
            body.write(out, request.version());
            Response answer =
                    request.api().readResponse(new WireReader(ByteBuffer.wrap(out.toBytes())), request.version());
            if (answer instanceof WriteTxnMarkersResponse it) {
                audit.uses().restores(request, (WriteTxnMarkersRequest) question, it, images.apply(request.loop()));
            }
            open.ended(answer);
            outer.send(answer::write);
        }

        @Override
        public void nothing() {
            throw new AssertionError("every change has a response");
        }

        @Override
        public void close(String why) {
            open.ended(null);
            outer.close(why);
        }

        @Override
        public void whenGone(Task task) {
            outer.whenGone(() -> {
                abandoned();
                task.run();
            });
        }
    }
}
