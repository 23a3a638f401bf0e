package moldau.broker.api;

import java.util.List;
import java.util.function.Consumer;
import moldau.broker.connection.Request;
import moldau.broker.coordinator.CommitPauses;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.partition.Shards;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.message.WriteTxnMarkersRequest.Pause;
import moldau.wire.message.WriteTxnMarkersResponse.Paused;

/// Begins or ends a backup's pause of commits on all shards of this broker. See [CommitPauses].
///
/// It comes in a WriteTxnMarkers request, which needs the permission on the cluster that a backup has.
final class PauseCommits {
    private PauseCommits() {}

    /// @param answer gets the result on the request's loop
    static void handle(int nodeId, Shards shards, List<Local> locals, Pause pause, Request request,
            Consumer<Paused> answer) {
        TopicImage topic = shards.on(request.loop()).image().topic(CoordinatorTopics.TRANSACTIONS);
        List<Integer> own = new Routing(nodeId, shards, CoordinatorTopics.TRANSACTIONS).ownPartitions(request.loop());
        var gather = new Gather<List<Integer>>(request, byShard -> {
            List<Integer> settled = byShard.stream().flatMap(List::stream).filter(own::contains).toList();
            answer.accept(new Paused(
                    Errors.NONE, topic == null ? 0 : topic.partitionCount(), settled, own.size() - settled.size()));
        });
        for (int i = 0; i < shards.count(); i++) {
            CommitPauses pauses = locals.get(i).transactions().pauses();
            var slot = gather.slot();
            shards.at(i).run(request.task(() -> slot.put(pause.durationMs() > 0
                            ? pauses.begin(pause.id(), pause.durationMs(), own) : pauses.end(pause.id()))),
                    () -> slot.put(List.of()));
        }
        gather.allAsked();
    }
}
