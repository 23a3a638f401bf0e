package moldau.client.admin;

/// A subscription to client metrics, as it is listed.
public record ClientMetricsResourceListing(String name) {}
