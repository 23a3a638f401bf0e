package moldau.client.common.errors;

/// The metadata of an offset is longer than the broker's `offset.metadata.max.bytes`.
public class OffsetMetadataTooLarge extends ApiException {
    private static final long serialVersionUID = 1L;

    public OffsetMetadataTooLarge() {
    }

    public OffsetMetadataTooLarge(String message) {
        super(message);
    }

    public OffsetMetadataTooLarge(Throwable cause) {
        super(cause);
    }

    public OffsetMetadataTooLarge(String message, Throwable cause) {
        super(message, cause);
    }
}
