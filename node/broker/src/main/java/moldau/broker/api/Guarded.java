package moldau.broker.api;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.audit.Audit;
import moldau.broker.access.Access;
import moldau.broker.access.Decisions;
import moldau.broker.access.NodePass;
import moldau.broker.access.NodeRequests;
import moldau.broker.access.PluginConnection;
import moldau.broker.access.PluginDecisions;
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

/// Wraps a handler on a node with an authorizer. It removes the unauthorized parts of a request and answers them with
/// errors, so that the handler need not know the principal.
final class Guarded implements Handler {
    private final Api api;
    private final Handler handler;
    private final Policy policy;
    private final Function<Loop, ClusterImage> images;
    private final Rights.Right right;
    private final Audit audit;

    private Guarded(Api api, Handler handler, Policy policy, Function<Loop, ClusterImage> images, Audit audit) {
        this.audit = audit;
        this.api = api;
        this.handler = handler;
        this.policy = policy;
        this.images = images;
        this.right = Rights.of(api);
    }

    /// Wraps the handlers of the table if there is an authorizer.
    ///
    /// @param policy null without an authorizer
    /// @param images returns the current metadata of an event loop
    /// @param audit records denials
    static Map<Api, Handler> all(
            Map<Api, Handler> table, Policy policy, Function<Loop, ClusterImage> images, Audit audit) {
        // The audit log needs each NodePass too, to tell a node's schema registry from a client that takes its name.
        boolean needsPasses = policy != null || audit.isOn();
        var guarded = new EnumMap<Api, Handler>(Api.class);
        table.forEach((api, plain) -> {
            Handler handler = notingNodes(api, plain);
            guarded.put(api, policy == null || Rights.of(api) instanceof Rights.Right.None
                    ? handler : new Guarded(api, handler, policy, images, audit));
        });
        guarded.computeIfPresent(Api.API_VERSIONS, (_, versions) -> (request, responder) -> {
            String pass = request.nodePass();
            if (pass != null && needsPasses) NodePass.apply(pass, images.apply(request.loop()), request.client());
            else if (pass != null) NodePass.recognize(pass, images.apply(request.loop()), request.client());
            versions.handle(request, responder);
        });
        return guarded;
    }

    private static Handler notingNodes(Api api, Handler handler) {
        Predicate<Request> isOfNode = NodeRequests.test(api);
        if (isOfNode == null) return handler;
        return (request, responder) -> {
            if (isOfNode.test(request)) request.client().servesCluster();
            handler.handle(request, responder);
        };
    }

    @Override
    public void handle(Request request, Responder responder) {
        ClusterImage image = images.apply(request.loop());
        if (policy.plugin() != null) {
            handleWithPlugin(image, request, responder);
            return;
        }
        var access = new Access(image, policy, request, null);
        if (!access.isUnbounded()) {
            proceed(screen(access, read(request)), request, responder, null);
            return;
        }
        // A super user's request is screened only for the lines that this logs.
        if (Decisions.areAllLogged()) Rights.screen(right, access, read(request));
        handler.handle(request, responder);
    }

    /// The request is postponed and screened again until the plug-in has made all decisions that it needs.
    private void handleWithPlugin(ClusterImage image, Request request, Responder responder) {
        PluginConnection connection = PluginConnection.of(request);
        PluginDecisions decisions = connection.decisions(policy.plugin(), request);
        moldau.wire.message.Request question = read(request);
        Verdict verdict = decisions.attempt(() -> {
            Verdict result = screen(new Access(image, policy, request, decisions), question);
            if (result.screened.refusal() == null) connection.preauthorize(result.access, question);
            return result;
        });
        if (verdict != null) {
            proceed(verdict, request, responder, decisions);
            return;
        }
        Audited.postponed(responder);
        decisions.obtain(responder, request.client().postpone());
    }

    /// @param asksAsNode whether the node creates a topic for itself
    private record Verdict(
            Access access, moldau.wire.message.Request question, Screened screened, boolean asksAsNode) {}

    private Verdict screen(Access access, moldau.wire.message.Request question) {
        access.about(question);
        return new Verdict(access, question, Rights.screen(right, access, question),
                api == Api.CREATE_TOPICS && access.isNode());
    }

    /// @param decisions null without a plug-in
    private void proceed(Verdict verdict, Request request, Responder responder, PluginDecisions decisions) {
        Screened screened = verdict.screened;
        verdict.access.report(Audited.watches(responder) ? Audit.OFF : audit);
        if (verdict.asksAsNode) request.askAsNode();
        if (screened.refusal() != null) {
            refuse(verdict.question, screened.refusal(), responder);
        } else if (screened.completed() == null) {
            limit(request, verdict.access, decisions == null ? null : PluginConnection.of(request));
            handler.handle(request, responder);
        } else {
            handler.handle(request.with(bytes(screened.question(), request.version())),
                    new Completing(request, responder, screened.completed(), decisions));
        }
    }

    /// Hands on the checks for topics that only the handler knows.
    ///
    /// @param connection null without a plug-in
    private void limit(Request request, Access access, PluginConnection connection) {
        if (api == Api.FETCH || api == Api.SHARE_FETCH || api == Api.SHARE_ACKNOWLEDGE) {
            Request.Readable readable = access.readable(audit);
            request.readingOnly(connection == null ? readable : connection.remembering(api, readable));
        } else if (api == Api.CONSUMER_GROUP_HEARTBEAT || api == Api.JOIN_GROUP) {
            request.matchingOnly(access.matchable());
        } else if (api == Api.STREAMS_GROUP_HEARTBEAT) {
            Predicate<String> creatable = access::mayCreate;
            request.creatingOnly(connection == null ? creatable : connection.rememberingCreations(creatable));
        }
    }

    /// Parses the request without consuming its body, which the handler reads again.
    private moldau.wire.message.Request read(Request request) {
        return api.readRequest(request.reader(), request.version());
    }

    private static ByteBuffer bytes(moldau.wire.message.Request question, int version) {
        var out = new WireWriter().begin();
        question.write(out, version);
        return ByteBuffer.wrap(out.toBytes());
    }

    /// Sends the error response. A producer with `acks=0` gets no response, so its connection is closed instead.
    private static void refuse(moldau.wire.message.Request question, Response refusal, Responder responder) {
        if (question instanceof ProduceRequest it && it.acks() == 0) {
            responder.close("the client produced with acks=0 and is not authorized");
        } else {
            responder.send(refusal::write);
        }
    }

    /// Puts the refused parts back into the answer.
    private static final class Completing implements Responder {
        private final Request request;
        private final Responder outer;
        private final UnaryOperator<Response> completed;
        /// Null without a plug-in.
        private final PluginDecisions decisions;

        Completing(Request request, Responder outer, UnaryOperator<Response> completed, PluginDecisions decisions) {
            this.decisions = decisions;
            this.request = request;
            this.outer = outer;
            this.completed = completed;
        }

        @Override
        public void send(Body body) {
            var out = new WireWriter().begin();
            body.write(out, request.version());
            var in = new WireReader(ByteBuffer.wrap(out.toBytes()));
            complete(request.api().readResponse(in, request.version()));
        }

        private void complete(Response answer) {
            Response whole = decisions == null ? completed.apply(answer)
                    : decisions.attempt(() -> completed.apply(answer));
            if (whole != null) outer.send(whole::write);
            else decisions.obtain(outer, () -> complete(answer));
        }

        @Override
        public void nothing() {
            outer.close("the client produced with acks=0 and is not authorized");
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
