package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import moldau.base.Loop;
import moldau.broker.access.Policy;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.controller.ControllerChannel;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Errors;
import moldau.wire.message.Api;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;

/// Answers the ACL APIs with SECURITY_DISABLED on a node without an authorizer (KIP-140). Tools recognize that
/// response, whereas an unsupported API makes them fail.
final class AclsOff {
    private static final String WHY = "No Authorizer is configured. To use ACLs, set authorizer.class.name on every"
            + " node.";

    private AclsOff() {}

    /// Registers the handlers of the ACL APIs, for an authorizer plug-in, the built-in authorizer, or none.
    ///
    /// @param policy null without an authorizer
    /// @param controller receives the changes of the built-in authorizer's ACLs
    static void into(
            Map<Api, Handler> table, Policy policy, Function<Loop, ClusterImage> images, ControllerChannel controller) {
        if (policy != null && policy.plugin() != null) {
            Handler asked = (request, responder) -> policy.plugin()
                    .administer(request, Bodies.read(request, request.api()::readRequest))
                    .thenAccept(answer -> request.loop().insist(() -> responder.send(answer::write)));
            for (Api api : List.of(Api.DESCRIBE_ACLS, Api.CREATE_ACLS, Api.DELETE_ACLS)) table.put(api, asked);
            return;
        }
        if (policy != null) {
            table.put(Api.DESCRIBE_ACLS, new DescribeAcls(images));
            table.put(Api.CREATE_ACLS, new CreateAcls(controller, images));
            table.put(Api.DELETE_ACLS, new Forwarded(controller));
            return;
        }
        table.put(Api.DESCRIBE_ACLS, AclsOff::describe);
        table.put(Api.CREATE_ACLS, AclsOff::create);
        table.put(Api.DELETE_ACLS, AclsOff::delete);
    }

    private static void describe(Request request, Responder responder) {
        Bodies.read(request, DescribeAclsRequest::read);
        responder.send(DescribeAclsResponse.DEFAULT
                .withErrorCode(Errors.SECURITY_DISABLED).withErrorMessage(WHY)::write);
    }

    private static void create(Request request, Responder responder) {
        var results = new ArrayList<CreateAclsResponse.Creation>();
        for (var _ : Bodies.read(request, CreateAclsRequest::read).creations()) {
            results.add(new CreateAclsResponse.Creation(Errors.SECURITY_DISABLED, WHY));
        }
        responder.send(CreateAclsResponse.DEFAULT.withResults(results)::write);
    }

    private static void delete(Request request, Responder responder) {
        var results = new ArrayList<DeleteAclsResponse.Filter>();
        for (var _ : Bodies.read(request, DeleteAclsRequest::read).filters()) {
            results.add(DeleteAclsResponse.Filter.DEFAULT
                    .withErrorCode(Errors.SECURITY_DISABLED).withErrorMessage(WHY));
        }
        responder.send(DeleteAclsResponse.DEFAULT.withFilterResults(results)::write);
    }
}
