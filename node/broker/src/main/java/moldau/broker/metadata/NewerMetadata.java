package moldau.broker.metadata;

import java.nio.ByteBuffer;
import moldau.state.cluster.Features;
import moldau.wire.WireReader;
import moldau.wire.record.FeatureLevelRecord;
import moldau.wire.record.MetadataRecord;

/// Thrown when the cluster's `metadata.version` is newer than this release supports, so that later records could be
/// misread, or when there are [EssentialMarks] that it does not understand. The message is meant for the operator.
public final class NewerMetadata extends RuntimeException {
    private static final long serialVersionUID = 1;

    NewerMetadata(String message) {
        super(message, null, false, false);
    }

    private NewerMetadata(short level) {
        this("this cluster is at metadata.version " + level + ", but this release supports only up to "
                + Features.metadataName(Features.METADATA_LATEST) + " (" + Features.METADATA_LATEST
                + "). Start this node with the release that upgraded it, or a newer one.");
    }

    /// Reads a record of the metadata log or of a snapshot.
    static MetadataRecord read(ByteBuffer value) {
        MetadataRecord record = MetadataRecord.readFramed(new WireReader(value));
        if (record instanceof FeatureLevelRecord it && it.name().equals(Features.METADATA_VERSION)
                && it.featureLevel() > Features.METADATA_UNSTABLE) {
            throw new NewerMetadata(it.featureLevel());
        }
        return record;
    }
}
