package moldau.broker.api;

import java.util.function.Function;
import moldau.base.Loop;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.state.cluster.AclFilter;
import moldau.state.cluster.ClusterImage;
import moldau.wire.message.DescribeAclsRequest;

/// Handles DescribeAcls (KIP-140) from the metadata image.
final class DescribeAcls implements Handler {
    private final Function<Loop, ClusterImage> images;

    /// @param images returns the current metadata of an event loop
    DescribeAcls(Function<Loop, ClusterImage> images) {
        this.images = images;
    }

    @Override
    public void handle(Request request, Responder responder) {
        var body = Bodies.read(request, DescribeAclsRequest::read);
        responder.send(AclFilter.describe(images.apply(request.loop()), body)::write);
    }
}
