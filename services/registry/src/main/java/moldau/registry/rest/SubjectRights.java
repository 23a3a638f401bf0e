package moldau.registry.rest;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.SchemaStore;
import moldau.registry.store.Subjects;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.MetadataResponse;

/// Authorizes one request by the caller's topic ACLs, which a broker reports. Permissions on `_schemas` apply to all
/// subjects, and those on `orders` to `orders-key` and `orders-value`.
///
/// Serializers register each file that a `.proto` file imports under its path, which names no topic. A caller who may
/// write to any topic may create such a subject, and may add versions while only the caller's own schemas refer to it.
/// A reference makes a file readable, so only a caller who has sent the file's text may refer to it.
final class SubjectRights {
    private static final Pattern OF_TOPIC = Pattern.compile("([\\w.-]{1,249})-(key|value)");
    private static final Pattern OF_IMPORT = Pattern.compile("[^:]+\\.proto");

    /// The caller's admin client. It is null if `_schemas` is accessed with the caller's own credentials, so that the
    /// brokers authorize it.
    private final Supplier<ClusterAdmin> caller;
    private final String user;
    private final ShownFiles shown;
    /// The caller's authorized operations on each topic, as a bit field.
    private final Map<String, Integer> operations = new HashMap<>();
    private boolean knowsAllTopics;

    SubjectRights(Supplier<ClusterAdmin> caller) {
        this(caller, "", new ShownFiles());
    }

    /// @param user the caller's name in `shown`
    SubjectRights(Supplier<ClusterAdmin> caller, String user, ShownFiles shown) {
        this.caller = caller;
        this.user = user;
        this.shown = shown;
    }

    /// Asks about the topics of all these subjects in one request.
    void learn(Collection<String> subjects) {
        List<String> topics = Stream.concat(Stream.of(SchemaStore.TOPIC),
                        subjects.stream().map(SubjectRights::topic))
                .filter(each -> each != null && !operations.containsKey(each)).distinct().toList();
        if (!topics.isEmpty()) ask(topics);
    }

    /// @param topics null for all that the caller may see
    private void ask(List<String> topics) {
        var request = caller.get().topics().metadataRequest(topics, true);
        // The node's own broker is asked, because an Apache Kafka broker would not see the caller's address.
        MetadataResponse answer;
        try {
            answer = request.awaitFromBootstrap();
        } catch (Unreachable _) {
            // The connection may have ended with the caller's previous token. A new one uses the present token.
            answer = request.awaitFromBootstrap();
        }
        for (MetadataResponse.Topic each : answer.topics()) {
            operations.put(each.name(), Math.max(0, each.topicAuthorizedOperations()));
        }
    }

    /// Returns the topic of a subject named `TOPIC-key` or `TOPIC-value`, and otherwise null.
    private static String topic(String subject) {
        Matcher name = OF_TOPIC.matcher(subject);
        return name.matches() ? name.group(1) : null;
    }

    private boolean may(String subject, AclOperation withAll, AclOperation withTopic) {
        if (caller == null) return true;
        learn(List.of(subject));
        return has(SchemaStore.TOPIC, withAll) || has(topic(subject), withTopic);
    }

    private boolean has(String topic, AclOperation operation) {
        return (operations.getOrDefault(topic, 0) & 1 << operation.code()) != 0;
    }

    /// Whether an ACL lets the caller read the subject.
    boolean uses(String subject) {
        return may(subject, AclOperation.READ, AclOperation.READ) || mayRegister(subject);
    }

    boolean readsAll() {
        return uses(SubjectNames.ALL);
    }

    boolean mayRegister(String subject) {
        return may(subject, AclOperation.WRITE, AclOperation.WRITE);
    }

    /// Filters items by whether the caller may read their subjects, either by ACL or through a reference from a
    /// readable subject.
    <T> List<T> readable(Subjects subjects, List<T> all, Function<T, String> subject) {
        if (readsAll()) return all;
        learn(all.stream().map(subject).toList());
        if (all.stream().map(subject).allMatch(this::uses)) return all;
        Set<String> referred = referred(subjects);
        return all.stream().filter(each -> uses(subject.apply(each)) || referred.contains(subject.apply(each)))
                .toList();
    }

    private Set<String> referred(Subjects subjects) {
        List<SubjectVersion> referring = subjects.all().filter(each -> !each.definition().references().isEmpty())
                .toList();
        learn(referring.stream().map(SubjectVersion::subject).toList());
        var left = new ArrayDeque<>(referring.stream().filter(each -> uses(each.subject())).toList());
        var referred = new HashSet<String>();
        while (!left.isEmpty()) {
            SubjectVersion version = left.poll();
            for (SchemaDefinition.Use each : version.definition().references()) {
                String subject = SubjectNames.in(version.context(), each.subject());
                if (referred.add(subject)) left.addAll(subjects.versions(subject, true));
            }
        }
        return referred;
    }

    void checkRead(Subjects subjects, String subject) {
        if (readable(subjects, List.of(subject), Objects::toString).isEmpty()) {
            throw forbidden("read subject '" + subject + "'", "read");
        }
    }

    /// Checks that the caller may look up a schema whose text it already has in this subject.
    void checkUse(Subjects subjects, String subject) {
        if (!OF_IMPORT.matcher(subject).matches() || uses(subject) || !writesSomeTopic()) checkRead(subjects, subject);
    }

    /// The caller has sent a text that is a version of this subject.
    void hasShown(String subject) {
        if (caller != null && OF_IMPORT.matcher(subject).matches()) shown.add(user, subject);
    }

    /// Checks that a schema of the caller may refer to the subject.
    void checkReference(Subjects subjects, String subject) {
        if (!shown.has(user, subject)) checkRead(subjects, subject);
    }

    private boolean writesSomeTopic() {
        if (!knowsAllTopics) ask(null);
        knowsAllTopics = true;
        return operations.keySet().stream().anyMatch(each -> has(each, AclOperation.WRITE));
    }

    /// @param choosesId whether the request sets the schema id, which affects other subjects and so needs permission
    ///     for all
    void checkRegister(Subjects subjects, String subject, SchemaDefinition sent, boolean choosesId) {
        if (choosesId) checkManage(SubjectNames.ALL);
        if (mayRegister(subject)) return;
        boolean isImportedFile = OF_IMPORT.matcher(subject).matches()
                && sent.type().equalsIgnoreCase(SchemaType.PROTOBUF.name());
        if (isImportedFile && writesSomeTopic()
                && (subjects.latest(subject, true) == null || isOnlyImportedByCaller(subjects, subject))) {
            return;
        }
        throw forbidden("register a schema under subject '" + subject + "'", "write");
    }

    private boolean isOnlyImportedByCaller(Subjects subjects, String file) {
        var seen = new HashSet<>(Set.of(file));
        var users = new ArrayList<String>();
        for (var files = new ArrayDeque<>(seen); !files.isEmpty();) {
            List<String> importers = subjects.referringTo(files.poll()).filter(each -> !each.isDeleted())
                    .map(SubjectVersion::subject).toList();
            for (String each : importers) {
                if (seen.add(each)) (OF_IMPORT.matcher(each).matches() ? files : users).add(each);
            }
        }
        learn(users);
        return !users.isEmpty() && users.stream().allMatch(this::mayRegister);
    }

    /// Checks that the caller may delete schemas and set configs and modes in this scope.
    void checkManage(String scope) {
        if (may(scope, AclOperation.WRITE, AclOperation.ALTER_CONFIGS)) return;
        throw new RegistryError(RegistryError.FORBIDDEN,
                "you are not authorized to change this: you need the Write permission on topic " + SchemaStore.TOPIC
                + (topic(scope) == null ? "" : ", or the AlterConfigs permission on" + " topic " + topic(scope)));
    }

    static RegistryError forbidden(String what, String right) {
        return new RegistryError(RegistryError.FORBIDDEN, "you are not authorized to " + what + ": you need permission"
                + " to " + right + " the topic that the subject is named after, or the topic " + SchemaStore.TOPIC);
    }
}
