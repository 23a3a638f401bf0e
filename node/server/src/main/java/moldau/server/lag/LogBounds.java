package moldau.server.lag;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.common.IsolationLevel;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.state.cluster.ClusterImage;
import moldau.status.BrokerOffsets;

/// Where the logs of some topics start and end. Topics that do not exist are left out.
record LogBounds(BrokerOffsets starts, BrokerOffsets ends) {

    /// Blocks.
    ///
    /// @param alsoAsked brokers that are asked even if they lead nothing, to learn whether they respond
    static LogBounds ask(ClusterAdmin admin, ClusterImage image, List<Integer> alsoAsked, Stream<String> topics) {
        var leaders = new HashMap<String, int[]>();
        topics.distinct().map(image::topic).filter(Objects::nonNull).forEach(topic -> leaders.put(topic.name(),
                IntStream.range(0, topic.partitionCount()).map(i -> topic.partition(i).leader()).toArray()));
        var brokers = new TreeSet<>(alsoAsked);
        leaders.values().stream().flatMapToInt(Arrays::stream).filter(each -> each >= 0).forEach(brokers::add);
        var ends = BrokerOffsets.ask(admin, brokers, leaders, AdminOffsets.LATEST, IsolationLevel.READ_UNCOMMITTED);
        return new LogBounds(
                BrokerOffsets.ask(admin, ends.responding(), leaders, AdminOffsets.EARLIEST,
                IsolationLevel.READ_UNCOMMITTED), ends);
    }
}
