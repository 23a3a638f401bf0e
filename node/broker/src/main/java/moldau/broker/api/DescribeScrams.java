package moldau.broker.api;

import java.util.function.Function;
import moldau.base.Loop;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Scrams;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;

/// Which users log in by SCRAM (KIP-554).
///
/// @param images what is in force, for the loop a request came in on
record DescribeScrams(Function<Loop, ClusterImage> images) implements Handler {
    @Override
    public void handle(Request request, Responder responder) {
        var body = Bodies.read(request, DescribeUserScramCredentialsRequest::read);
        // The report of a backup has an entry of its own, which must not cover up a reading of keys.
        responder.send((body.backup() != null ? DescribeUserScramCredentialsResponse.DEFAULT
                : Scrams.describe(images.apply(request.loop()), body))::write);
    }
}
