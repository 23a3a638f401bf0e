package moldau.broker.api;

import java.util.function.Function;
import moldau.base.Loop;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Scrams;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;

/// Handles DescribeUserScramCredentials (KIP-554).
///
/// @param images returns the current metadata of an event loop
record DescribeScrams(Function<Loop, ClusterImage> images) implements Handler {
    @Override
    public void handle(Request request, Responder responder) {
        var body = Bodies.read(request, DescribeUserScramCredentialsRequest::read);
        // A request that reports a backup returns no credentials, because its audit entry would not show that keys were
        // read.
        responder.send((body.backup() != null ? DescribeUserScramCredentialsResponse.DEFAULT
                : Scrams.describe(images.apply(request.loop()), body))::write);
    }
}
