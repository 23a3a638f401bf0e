package moldau.broker.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterRequest.ClientQuery;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.ClientPage;
import moldau.wire.message.DescribeClusterResponse.GroupActivity;
import moldau.wire.message.DescribeClusterResponse.Miss;
import moldau.wire.message.DescribeClusterResponse.Use;
import moldau.wire.observer.UseKind;

/// Authorizes the questions about what a broker has observed. A caller sees only topics and groups that it may
/// describe.
///
/// Listing clients needs `Describe` on the cluster. Without it, a caller who may describe a group can still ask where
/// the client ids of its members fetch. It learns no user, address or software from that, and nothing about producers.
final class ObserverScreens {

    private ObserverScreens() {}

    static boolean isAsked(DescribeClusterRequest question) {
        return question.clientQuery() != null || question.activityOfGroup() != null
                || isOfNode(question);
    }

    /// These answers include topics and groups that a user may not describe.
    static boolean isOfNode(DescribeClusterRequest question) {
        return question.lagsAfterGroup() != null || !question.unreadOfTopics().isEmpty();
    }

    static short denial(Access access, DescribeClusterRequest question) {
        ClientQuery clients = question.clientQuery();
        if (isOfNode(question) && !access.may(AclOperation.CLUSTER_ACTION)
                || clients != null && clients.groups().isEmpty() && !access.may(AclOperation.DESCRIBE)) {
            return Errors.CLUSTER_AUTHORIZATION_FAILED;
        }
        var groups = new ArrayList<>(clients == null ? List.of() : clients.groups());
        if (question.activityOfGroup() != null) groups.add(question.activityOfGroup());
        return groups.stream().allMatch(each -> access.mayGroup(AclOperation.DESCRIBE, each))
                ? Errors.NONE : Errors.GROUP_AUTHORIZATION_FAILED;
    }

    static DescribeClusterResponse visible(Access access, DescribeClusterRequest question, DescribeClusterResponse it) {
        ClientPage page = it.clientPage();
        return it.withClientPage(page == null ? null : visible(access, question.clientQuery(), page))
                .withGroupActivity(it.groupActivity() == null ? null : visible(access, it.groupActivity()));
    }

    private static GroupActivity visible(Access access, GroupActivity it) {
        return it.withCommits(it.commits().stream().filter(each -> seesTopic(access, each.topic())).toList())
                .withQueues(it.queues().stream().filter(each -> seesTopic(access, each.topic())).toList());
    }

    private static ClientPage visible(Access access, ClientQuery query, ClientPage page) {
        boolean seesCluster = access.sees(AclOperation.DESCRIBE);
        var hosts = new HashSet<>(query.hosts());
        return page.withClients(page.clients().stream().map(each -> visible(access, each))
                .map(each -> seesCluster ? each : nameless(each, hosts))
                .filter(each -> !each.uses().isEmpty() || !each.readers().isEmpty() || !each.misses().isEmpty()
                        || each.refusals() > 0).toList());
    }

    private static Client visible(Access access, Client client) {
        return client.withUses(client.uses().stream().filter(each -> sees(access, each)).toList())
                .withMisses(client.misses().stream()
                        .map(each -> seesTopic(access, each.topic()) ? each : nameless(each)).toList())
                .withReaders(client.readers().stream()
                        .map(reader -> reader.withPositions(
                                reader.positions().stream().filter(each -> seesTopic(access, each.topic())).toList()))
                        .filter(reader -> reader.isPartial() || !reader.positions().isEmpty()).toList());
    }

    /// No ACL covers a misspelled name, and the caller must still learn that something is missing.
    private static Miss nameless(Miss miss) {
        return miss.withTopic("").withLastError(Errors.NONE);
    }

    private static Client nameless(Client client, Set<String> knownHosts) {
        return Client.DEFAULT.withClientId(client.clientId()).withIsOthers(client.isOthers())
                .withHost(knownHosts.contains(client.host()) ? client.host() : "")
                .withConnections(client.connections()).withReaders(client.readers()).withMisses(client.misses())
                .withUses(client.uses().stream().filter(each -> !UseKind.WRITES.is(each)).toList());
    }

    private static boolean sees(Access access, Use use) {
        return UseKind.JOINS.is(use) ? access.sees(AclOperation.DESCRIBE, ResourceType.GROUP, use.name())
                : seesTopic(access, use.name());
    }

    private static boolean seesTopic(Access access, String topic) {
        return access.sees(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }
}
