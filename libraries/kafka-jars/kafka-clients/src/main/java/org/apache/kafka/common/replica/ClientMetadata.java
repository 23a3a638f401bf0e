package org.apache.kafka.common.replica;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The consumer for which a replica is picked.
public interface ClientMetadata {
    String rackId();

    String clientId();

    InetAddress clientAddress();

    KafkaPrincipal principal();

    String listenerName();

    record DefaultClientMetadata(
            String rackId, String clientId, InetAddress clientAddress, KafkaPrincipal principal, String listenerName)
            implements ClientMetadata {}
}
