package moldau.client.common.resource;

/// A resource by its kind and name.
public record Resource(ResourceType resourceType, String name) {
    /// The resource name of every cluster.
    public static final String CLUSTER_NAME = "kafka-cluster";
    public static final Resource CLUSTER = new Resource(ResourceType.CLUSTER, CLUSTER_NAME);

    public boolean isUnknown() {
        return resourceType.isUnknown();
    }
}
