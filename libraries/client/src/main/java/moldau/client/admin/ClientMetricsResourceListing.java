package moldau.client.admin;

/// A subscription to clients' metrics in a list.
public record ClientMetricsResourceListing(String name) {}
