package org.apache.kafka.server.authorizer;

import java.util.Collection;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;

/// The node in which an [Authorizer] starts.
public interface AuthorizerServerInfo {
    ClusterResource clusterResource();

    int brokerId();

    Collection<Endpoint> endpoints();

    Endpoint interBrokerEndpoint();

    /// The names of the listeners that open without waiting for the authorizer.
    Collection<String> earlyStartListeners();
}
