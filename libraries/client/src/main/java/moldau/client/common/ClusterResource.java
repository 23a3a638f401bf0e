package moldau.client.common;

/// Identifies the cluster that a client is connected to.
public record ClusterResource(String clusterId) {}
