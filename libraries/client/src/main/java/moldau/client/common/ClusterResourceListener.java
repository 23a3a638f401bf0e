package moldau.client.common;

/// A serializer, interceptor or reporter that wants to know which cluster its client is connected to.
public interface ClusterResourceListener {
    void onUpdate(ClusterResource clusterResource);
}
