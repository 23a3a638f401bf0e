package org.apache.kafka.clients.consumer.internals;

import java.util.Locale;

/// The values of `share.acknowledgement.mode`, which Spring Kafka and SmallRye take from Apache's insides.
public final class ShareAcknowledgementMode {
    public static final ShareAcknowledgementMode IMPLICIT = new ShareAcknowledgementMode("implicit");
    public static final ShareAcknowledgementMode EXPLICIT = new ShareAcknowledgementMode("explicit");

    private final String name;

    public enum AcknowledgementMode {
        IMPLICIT, EXPLICIT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private ShareAcknowledgementMode(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }
}
