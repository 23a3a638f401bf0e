package moldau.broker.partition;

import java.util.ArrayList;
import java.util.List;
import moldau.state.cluster.ClusterDelta;
import moldau.wire.Uuid;

/// Passes each callback to all components of one shard, in the order in which they were added.
public final class Components implements Component {
    private final List<Component> all = new ArrayList<>();

    /// Must be called before [#start].
    public void add(Component component) {
        all.add(component);
    }

    @Override
    public void start() {
        for (Component each : all) each.start();
    }

    @Override
    public void leads(Partition partition) {
        for (Component each : all) each.leads(partition);
    }

    @Override
    public void leadsNoMore(Partition partition) {
        for (Component each : all) each.leadsNoMore(partition);
    }

    @Override
    public void follows(Partition partition) {
        for (Component each : all) each.follows(partition);
    }

    @Override
    public void dropped(Uuid topicId, int index) {
        for (Component each : all) each.dropped(topicId, index);
    }

    @Override
    public void applied(ClusterDelta delta) {
        for (Component each : all) each.applied(delta);
    }

    @Override
    public void stop() {
        for (Component each : all) each.stop();
    }
}
