package org.apache.kafka.clients.consumer.internals;

/// The values of `share.acknowledgement.mode`, which Spring Kafka takes from this inside of Apache's client.
public final class ShareAcknowledgementMode {
    public static final ShareAcknowledgementMode IMPLICIT = new ShareAcknowledgementMode("implicit");
    public static final ShareAcknowledgementMode EXPLICIT = new ShareAcknowledgementMode("explicit");

    private final String name;

    private ShareAcknowledgementMode(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }
}
