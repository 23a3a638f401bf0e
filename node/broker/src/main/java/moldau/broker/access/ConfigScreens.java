package moldau.broker.access;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import moldau.broker.config.InternalTopics;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.AlterConfigsRequest;
import moldau.wire.message.AlterConfigsResponse;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.mirror.TopicMirror;
import moldau.wire.registry.RegistryListeners;

/// Authorizes config requests. Topic and group configs need a permission on that resource, and all others on the
/// cluster.
final class ConfigScreens {
    private static final byte SET = 0;

    private ConfigScreens() {}

    private static boolean may(Access access, AclOperation operation, byte type, String name) {
        return switch (type) {
            case ConfigResource.TOPIC -> access.mayTopic(operation, name);
            case ConfigResource.GROUP -> access.mayGroup(operation, name);
            default -> access.may(operation);
        };
    }

    /// Changing a topic's mirror settings needs `AlterConfigs` on the cluster. Otherwise a topic's owner could hold up
    /// a failover, accept a loss, make the topic writable too early, or have a failback join unrelated logs. Those
    /// that a tool has only copied need no permission, because the controller ignores them.
    static boolean mayName(Access access, Stream<String> topicSettings) {
        List<String> meant = TopicState.withoutCopied(topicSettings.toList(), key -> key, _ -> null);
        return meant.stream().noneMatch(TopicMirror::isMirrorSetting) || access.may(AclOperation.ALTER_CONFIGS);
    }

    private static boolean mayAlter(Access access, byte type, String name, Stream<String> settings) {
        // A broker has them flushed for older brokers: see InternalFlushUpgrade.
        if (type == ConfigResource.TOPIC && InternalTopics.has(name) && access.isBrokerAtController()) return true;
        if (type != ConfigResource.TOPIC) return may(access, AclOperation.ALTER_CONFIGS, type, name);
        List<String> meant = TopicState.withoutCopied(settings.toList(), key -> key, _ -> null);
        if (meant.equals(List.of(TopicState.LETTER_SOURCES)) && access.isBrokerAtController()) return true;
        // The owner of a dead-letter topic could otherwise read copies of the jobs of other people's topics.
        return may(access, AclOperation.ALTER_CONFIGS, type, name) && mayName(access, meant.stream())
                && (!meant.contains(TopicState.LETTER_SOURCES) || access.may(AclOperation.ALTER_CONFIGS));
    }

    /// Returns the message for a refused change of these settings.
    static String refusal(byte type, Stream<String> settings) {
        return settings.filter(each -> type == ConfigResource.TOPIC)
                .filter(each -> TopicMirror.isMirrorSetting(each) || each.equals(TopicState.LETTER_SOURCES)).findFirst()
                .map(each -> "Changing " + each + " needs the permission AlterConfigs on the cluster too.")
                .orElse(Errors.message(error(type)));
    }

    private static Stream<String> names(Access access, AlterConfigsRequest.Resource resource) {
        return resource.configs().stream()
                .filter(it -> !repeats(access, resource.resourceName(), it.name(), it.value()))
                .map(AlterConfigsRequest.Config::name);
    }

    private static Stream<String> names(Access access, IncrementalAlterConfigsRequest.Resource resource) {
        return resource.configs().stream()
                .filter(it -> it.configOperation() != SET
                        || !repeats(access, resource.resourceName(), it.name(), it.value()))
                .map(IncrementalAlterConfigsRequest.Config::name);
    }

    /// Whether the request sets a permanent mirror setting to its current value. Some tools write back all settings
    /// that they have read, and the owner of a promoted topic must still be able to use them.
    private static boolean repeats(Access access, String topic, String key, String value) {
        return TopicMirror.LASTING.contains(key) && value != null
                && value.equals(access.image().config(ConfigResource.topic(topic)).get(key));
    }

    private static short error(byte type) {
        return switch (type) {
            case ConfigResource.TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case ConfigResource.GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            default -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    /// Removes duplicates, because clients expect one result for each resource.
    private static <A> List<A> once(List<A> refused) {
        return List.copyOf(new LinkedHashSet<>(refused));
    }

    /// The registry's addresses are no more secret than the broker's own, and a user of a single topic needs them.
    private static boolean asksForRegistry(DescribeConfigsRequest.Resource resource) {
        return resource.resourceType() == ConfigResource.BROKER && !resource.resourceName().isEmpty()
                && List.of(RegistryListeners.KEY).equals(resource.configurationKeys());
    }

    /// A writer needs to know this to keep a key in its partition, and could find it out with a record without a key.
    private static boolean isWriterAskingForCompaction(Access access, DescribeConfigsRequest.Resource resource) {
        return resource.resourceType() == ConfigResource.TOPIC
                && List.of("cleanup.policy").equals(resource.configurationKeys())
                && access.sees(AclOperation.WRITE, ResourceType.TOPIC, resource.resourceName());
    }

    static Screened describe(Access access, DescribeConfigsRequest question) {
        var refused = new ArrayList<DescribeConfigsResponse.Resource>(0);
        var rest = Access.sift(question.resources(),
                it -> asksForRegistry(it) || isWriterAskingForCompaction(access, it)
                        || may(access, AclOperation.DESCRIBE_CONFIGS, it.resourceType(), it.resourceName()),
                it -> DescribeConfigsResponse.Resource.DEFAULT
                        .withErrorCode(error(it.resourceType()))
                        .withErrorMessage(Errors.message(error(it.resourceType())))
                        .withResourceType(it.resourceType()).withResourceName(it.resourceName()), refused);
        if (refused.isEmpty()) return Screened.all(question);
        return Screened.part(question.withResources(rest), DescribeConfigsResponse.class,
                answer -> answer.withResults(Access.both(answer.results(), once(refused))));
    }

    static Screened alter(Access access, AlterConfigsRequest question) {
        var refused = new ArrayList<AlterConfigsResponse.Resource>(0);
        var rest = Access.sift(question.resources(),
                it -> mayAlter(access, it.resourceType(), it.resourceName(), names(access, it)),
                it -> new AlterConfigsResponse.Resource(error(it.resourceType()),
                        refusal(it.resourceType(), names(access, it)), it.resourceType(), it.resourceName()),
                refused);
        if (refused.isEmpty()) return Screened.all(question);
        if (rest.isEmpty()) return Screened.refused(AlterConfigsResponse.DEFAULT.withResponses(once(refused)));
        return Screened.part(question.withResources(rest), AlterConfigsResponse.class,
                answer -> answer.withResponses(Access.both(answer.responses(), once(refused))));
    }

    static Screened alterIncrementally(Access access, IncrementalAlterConfigsRequest question) {
        var refused = new ArrayList<IncrementalAlterConfigsResponse.Resource>(0);
        var rest = Access.sift(question.resources(),
                it -> mayAlter(access, it.resourceType(), it.resourceName(), names(access, it)),
                it -> new IncrementalAlterConfigsResponse.Resource(error(it.resourceType()),
                        refusal(it.resourceType(), names(access, it)), it.resourceType(), it.resourceName()),
                refused);
        if (refused.isEmpty()) return Screened.all(question);
        if (rest.isEmpty()) {
            return Screened.refused(IncrementalAlterConfigsResponse.DEFAULT.withResponses(once(refused)));
        }
        return Screened.part(question.withResources(rest), IncrementalAlterConfigsResponse.class,
                answer -> answer.withResponses(Access.both(answer.responses(), once(refused))));
    }
}
