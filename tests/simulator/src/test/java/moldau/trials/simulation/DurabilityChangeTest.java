package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import moldau.state.cluster.ConfigResource;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// I66: a topic that gets `moldau.durability=fsync` flushes what it holds, and its replicas go on.
@Tag("long")
class DurabilityChangeTest extends ReplicasFixture {
    @Test
    void followersWithUnflushedRecordsKeepFetchingAfterTheChange() {
        create("moldau.durability=replicated");
        var all = new ArrayList<>(write(0, 5));
        var fsync = new IncrementalAlterConfigsRequest.Config("moldau.durability", (byte) 0, "fsync");
        askController(IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.TOPIC, TOPIC, List.of(fsync)))));
        universe.run(2 * SECOND);

        all.addAll(write(5, 6));

        assertAllServe(all);
    }
}
