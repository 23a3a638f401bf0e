package moldau.broker;

import moldau.state.cluster.Features;
import moldau.wire.Errors;

/// Thrown when this node cannot register as a broker. The message is meant for the operator.
public final class NodeRefused extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// @param why the reason, from the controller or from this node's own check
    NodeRefused(short error, String why) {
        super(text(error, why), null, false, false);
    }

    private static String text(short error, String why) {
        if (error != Errors.UNSUPPORTED_VERSION) {
            return "this broker could not register with the controller: " + why + " (" + Errors.name(error) + ")";
        }
        return "the cluster uses features that this release does not support: it supports metadata.version up to "
                + Features.metadataName(Features.METADATA_LATEST) + " (`kafka-features.sh describe` shows the"
                + " cluster's). Start this node with a newer release, or downgrade the features";
    }
}
