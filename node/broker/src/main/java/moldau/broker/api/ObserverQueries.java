package moldau.broker.api;

import java.util.List;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.observer.BrokerObserver;
import moldau.broker.partition.Shards;
import moldau.state.cluster.ClusterImage;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.GroupActivity;
import moldau.wire.observer.GroupActivities;

/// Answers the tagged fields of DescribeCluster that ask what this broker has observed.
record ObserverQueries(int nodeId, Shards shards, List<Local> locals, BrokerObserver observer) {

    /// @param cluster the response without those fields
    void answer(Request request, DescribeClusterRequest body, DescribeClusterResponse cluster, Responder responder) {
        ClusterImage image = shards.on(request.loop()).image();
        DescribeClusterResponse response = cluster
                .withLagPage(body.lagsAfterGroup() == null ? null : observer.lags().page(body.lagsAfterGroup()))
                .withClientPage(body.clientQuery() == null ? null
                        : observer.clients().page(body.clientQuery(), image, nodeId));
        if (!body.unreadOfTopics().isEmpty()) {
            Local.unreadSurvey(shards, locals).ask(body.unreadOfTopics(),
                    unread -> request.back(() -> responder.send(response.withUnread(unread)::write)));
            return;
        }
        String group = body.activityOfGroup();
        if (group == null) {
            responder.send(response::write);
            return;
        }
        var gather = new Gather<GroupActivity>(request,
                parts -> responder.send(response.withGroupActivity(GroupActivities.joined(parts))::write));
        for (int i = 0; i < locals.size(); i++) {
            Local local = locals.get(i);
            var slot = gather.slot();
            shards.at(i).run(request.task(() -> slot.put(
                    local.groups().activity(group).withQueues(local.shares().partitions().describe(group)))),
                    () -> slot.put(GroupActivity.DEFAULT));
        }
        gather.allAsked();
    }
}
