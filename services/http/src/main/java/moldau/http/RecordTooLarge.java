package moldau.http;

/// Thrown when a record exceeds this node's memory limit for a single record, so that retrying cannot help.
public final class RecordTooLarge extends RuntimeException {
    /// HTTP's status for a server that lacks the room to handle a request.
    public static final int STATUS = 507;

    private static final long serialVersionUID = 1;

    public RecordTooLarge(String topic, int partition, long offset) {
        super("the record at offset " + offset + " of " + topic + "-" + partition + " is too large for this node's"
                + " heap; read it with moldau consume or a Kafka client, or raise the heap", null, false, false);
    }
}
