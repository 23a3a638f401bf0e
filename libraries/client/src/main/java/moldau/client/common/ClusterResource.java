package moldau.client.common;

/// Which cluster a client is connected to.
public record ClusterResource(String clusterId) {}
