package org.apache.kafka.clients;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;

/// The object from which tracing agents read the id of a producer's cluster. It holds no nodes and no topics.
public class Metadata implements ClusterResourceListener {
    private volatile Cluster cluster = Cluster.empty();

    public Cluster fetch() {
        return cluster;
    }

    @Override
    public void onUpdate(ClusterResource resource) {
        cluster = new Cluster(resource.clusterId(), List.of(), List.of(), Set.of(), Set.of());
    }
}
