package moldau.broker.api;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import moldau.base.Loop;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.controller.ControllerChannel;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.GroupAcls;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;

/// Forwards new ACLs to the controller, except those for groups that the cluster cannot enforce. The broker refuses
/// those itself, because a controller that cannot enforce them would store them without complaint.
final class CreateAcls implements Handler {
    private final ControllerChannel controller;
    private final Function<Loop, ClusterImage> images;

    CreateAcls(ControllerChannel controller, Function<Loop, ClusterImage> images) {
        this.controller = controller;
        this.images = images;
    }

    @Override
    public void handle(Request request, Responder responder) {
        ClusterImage image = images.apply(request.loop());
        var problems = new ArrayList<Problem>();
        var possible = new ArrayList<CreateAclsRequest.Creation>();
        for (var each : Bodies.read(request, CreateAclsRequest::read).creations()) {
            Problem problem = GroupAcls.check(image, each.principal());
            problems.add(problem);
            if (problem.isNone()) possible.add(each);
        }
        if (possible.isEmpty() && !problems.isEmpty()) {
            responder.send(completed(CreateAclsResponse.DEFAULT, problems)::write);
            return;
        }
        controller.ask(request.asker(), new CreateAclsRequest(possible), request.version(), request.loop(),
                request.callback(answer -> responder.send(completed((CreateAclsResponse) answer, problems)::write)));
    }

    /// Merges the controller's results with the local errors in the request's order, because results match ACLs by
    /// position.
    private static CreateAclsResponse completed(CreateAclsResponse answer, List<Problem> problems) {
        Iterator<CreateAclsResponse.Creation> decided = answer.results().iterator();
        var results = new ArrayList<CreateAclsResponse.Creation>();
        for (Problem each : problems) {
            if (!each.isNone()) results.add(new CreateAclsResponse.Creation(each.code(), each.message()));
            else if (decided.hasNext()) results.add(decided.next());
            else results.add(new CreateAclsResponse.Creation(Errors.UNKNOWN_SERVER_ERROR, null));
        }
        return answer.withResults(results);
    }
}
