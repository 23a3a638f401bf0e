package moldau.broker.api;

import java.util.List;
import java.util.function.Consumer;
import moldau.broker.connection.Presence;
import moldau.broker.connection.Request;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.GroupCoordinators;
import moldau.broker.coordinator.GroupCoordinators.Client;
import moldau.broker.coordinator.GroupCoordinators.MemberLink;
import moldau.broker.coordinator.GroupCoordinators.Question;
import moldau.broker.observer.ClientObserver;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.state.Refusal;

/// The way from a group's id to the coordinator that serves it, and back with the answer.
final class GroupRouting {
    private final Routing routing;
    private final ClientObserver observer;
    private final GroupCoordinators[] coordinators;

    /// @param coordinators one for each shard
    GroupRouting(int nodeId, Shards shards, GroupCoordinators[] coordinators, ClientObserver observer) {
        this.observer = observer;
        this.routing = new Routing(nodeId, shards, CoordinatorTopics.OFFSETS);
        this.coordinators = coordinators;
    }

    /// Asks the group's coordinator; answer or refusal come on the request's loop.
    <A> void ask(
            Request request, String group, Question<A> question, Consumer<A> answer,
            Consumer<Refusal> refused) {
        routing.to(request, group, there(request, question, answer, refused), refused);
    }

    /// As [#ask], for a request by which a member shows that it is alive. The coordinators hear when its connection
    /// closes.
    <A> void askAsMember(
            Request request, String group, Question<A> question, Consumer<A> answer, Consumer<Refusal> refused) {
        observer.actsAsMember(request, group);
        Presence presence = request.client().presence();
        request.client().whenClosed(GroupRouting.class, () -> {
            for (GroupCoordinators each : coordinators) each.closed(presence);
        });
        Client member = client(request, new MemberLink(presence, request.client().reconnectsAtOnce()));
        routing.to(request, group, there(member, request, question, answer, refused), refused);
    }

    /// As [#ask], with something to be done first where the coordinator is.
    ///
    /// @param before goes on by running what it is given, on the same loop
    <A> void ask(
            Request request, String group, Before before, Question<A> question, Consumer<A> answer,
            Consumer<Refusal> refused) {
        Routing.There there = there(request, question, answer, refused);
        routing.to(request, group,
                (shard, partition) -> before.at(shard, partition, () -> there.at(shard, partition)), refused);
    }

    /// Lets a request wait a moment for a coordinator that is loading, so that its client need not back off.
    Before whenLoaded(Request request) {
        return (shard, partition, next) ->
                coordinators[shard.loop().index()].whenLoaded(partition, request.task(next::run));
    }

    /// Partitions of `__consumer_offsets` that this node leads.
    List<Integer> ownPartitions(Request request) {
        return routing.ownPartitions(request.loop());
    }

    /// Asks the coordinator of one of [#ownPartitions].
    <A> void askPartition(
            Request request, int partition, Question<A> question, Consumer<A> answer,
            Consumer<Refusal> refused) {
        routing.to(request, partition, there(request, question, answer, refused), refused);
    }

    private <A> Routing.There there(
            Request request, Question<A> question, Consumer<A> answer, Consumer<Refusal> refused) {
        return there(client(request, null), request, question, answer, refused);
    }

    private <A> Routing.There there(
            Client client, Request request, Question<A> question, Consumer<A> answer, Consumer<Refusal> refused) {
        return (shard, partition) -> coordinators[shard.loop().index()].ask(
                partition, client, Routing.backTo(request, answer, refused), question);
    }

    /// Something that comes before the question.
    interface Before {
        void at(Shard shard, int partition, Runnable next);
    }

    private static Client client(Request request, MemberLink member) {
        return new Client(request.clientId(), "/" + request.host(), request.version(), request.client().openedNanos(),
                member, request.matchable());
    }
}
