package moldau.trials.operator;

import static moldau.wire.acl.AclOperation.ALL;
import static moldau.wire.acl.AclPermission.ALLOW;
import static moldau.wire.acl.AclPermission.DENY;
import static moldau.wire.acl.ResourceType.CLUSTER;
import static moldau.wire.acl.ResourceType.GROUP;
import static moldau.wire.acl.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.CredentialChange;
import moldau.status.MirrorStatus;
import moldau.trials.operator.SiteModel.Permit;
import moldau.trials.operator.Workplace.Said;
import moldau.trials.past.ClusterPast;
import moldau.trials.past.PastRecord;
import moldau.trials.past.PastTrait;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.mirror.MirrorDefinition;

/// What happens to a cluster between mirrors and backups: topics come, go and are undeleted, groups commit, and
/// settings, users and ACLs change.
final class EverydaySteps {
    static final List<String> GROUPS = List.of("billing", "shipping");

    private static final String LIMITED = "User:limited";
    private static final String THE_CLUSTER = "kafka-cluster";

    private final Workplace at;
    /// Makes each name of a user, a principal and a client unique.
    private int names;

    EverydaySteps(Workplace at) {
        this.at = at;
    }

    /// One topic has been trimmed by retention, one was compacted until its policy changed, and one is empty by now.
    static void age(ClusterPast past, int replicas) {
        var traits = Map.of("orders", Set.of(PastTrait.OLD_FORMATS), "audit", Set.of(PastTrait.EXPIRED),
                "payments", Set.of(PastTrait.OLD_FORMATS, PastTrait.COMPACTED));
        Workplace.TOPICS.forEach((name, partitions) ->
                past.add(name, partitions, replicas, Map.of(), traits.get(name), PastRecord.Author.UNIQUE));
    }

    /// Gives the user `limited` all permissions but one, in both clusters, and starts the applications in the first.
    void setUp() {
        Permit lack = at.oneOf(Stream.of(
                denials(TOPIC, "payments", AclOperation.DESCRIBE, AclOperation.READ, AclOperation.DESCRIBE_CONFIGS,
                        AclOperation.ALTER_CONFIGS),
                denials(GROUP, "billing", AclOperation.DESCRIBE, AclOperation.READ),
                denials(CLUSTER, THE_CLUSTER, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER,
                        AclOperation.ALTER_CONFIGS, AclOperation.CREATE)).flatMap(each -> each).toList());
        at.story.add("the limited user has " + lack);
        for (OperatedSite each : at.sites) {
            create(each, List.of(lack, new Permit(LIMITED, ALLOW, ALL, TOPIC, "*"),
                    new Permit(LIMITED, ALLOW, ALL, GROUP, "*"),
                    new Permit(LIMITED, ALLOW, ALL, CLUSTER, THE_CLUSTER)));
        }
        OperatedSite west = at.sites.getFirst();
        west.inherited().forEach(each -> west.model.topics.put(each.name(), TopicModel.of(each)));
        for (String each : Workplace.TOPICS.keySet()) if (!west.has(each) && !at.oneIn(6)) createTopic(west, each);
        write();
        for (int i = 0; i < 3; i++) commit(west);
        if (at.oneIn(2)) changeDefault(west);
    }

    private static Stream<Permit> denials(ResourceType type, String name, AclOperation... operations) {
        return Stream.of(operations).map(each -> new Permit(LIMITED, DENY, each, type, name));
    }

    private static void create(OperatedSite site, List<Permit> acls) {
        var request = new CreateAclsRequest(acls.stream().map(it -> new CreateAclsRequest.Creation(it.type().code(),
                it.name(), PatternType.LITERAL.code(), it.principal(), "*", it.operation().code(),
                it.permission().code())).toList());
        site.admin.links().askAny(request, CreateAclsResponse.class).results()
                .forEach(each -> assertEquals(Errors.NONE, each.errorCode()));
        site.model.acls.addAll(acls);
    }

    void write() {
        at.universe.run(100 * Workplace.MILLI);
        at.underLoad((_, _) -> true, 1, () -> null);
    }

    void createTopic(OperatedSite site) {
        String name = at.oneOf(List.copyOf(Workplace.TOPICS.keySet()));
        if (!site.model.topics.containsKey(name)) createTopic(site, name);
    }

    private void createTopic(OperatedSite site, String name) {
        at.must(site, "topic", "create", name, "-p", "" + Workplace.TOPICS.get(name));
        site.model.topics.put(name, new TopicModel(name, Workplace.TOPICS.get(name)));
    }

    void deleteTopic(OperatedSite site) {
        if (!site.model.topics.isEmpty()) deleteTopic(site, at.oneOf(List.copyOf(site.model.topics.keySet())));
    }

    void deleteTopic(OperatedSite site, String name) {
        boolean purges = at.oneIn(5);
        at.underLoad((_, topic) -> !topic.equals(name), 1, () -> purges
                ? at.must(site, "topic", "delete", name, "--yes", "--purge")
                : at.must(site, "topic", "delete", name, "--yes"));
        site.model.delete(name);
        if (purges) site.model.deleted.removeIf(each -> each.name.equals(name));
    }

    void undelete(OperatedSite site) {
        if (site.model.deleted.isEmpty()) return;
        String name = at.oneOf(site.model.deleted).name;
        var words = List.of("topic", "undelete", name);
        boolean isLimited = at.oneIn(5);
        Said said = at.underLoad((_, topic) -> !topic.equals(name), 1,
                () -> isLimited ? at.runLimited(site, words) : at.run(site, words));
        if (site.model.topics.containsKey(name)) assertFalse(said.succeeded(), "the name was taken");
        else assertTrue(said.succeeded() || isLimited, "a topic that is kept does not come back");
        if (!said.succeeded()) return;
        TopicModel topic = site.model.deleted.stream().filter(each -> each.name.equals(name)).toList().getLast();
        site.model.deleted.remove(topic);
        site.model.topics.put(name, topic);
        if (!topic.isWritable()) returnToMirror(site, topic);
        at.saw("a topic was undeleted");
    }

    private void returnToMirror(OperatedSite site, TopicModel topic) {
        MirrorDefinition mirror = MirrorDefinition.all(MirrorStatus.settings(site.admin)).get(topic.mirror);
        boolean isSelected = mirror != null && topic.name.matches(mirror.topics());
        if (isSelected && !mirror.phase().isOver()) return;
        topic.release();
        topic.isAbandoned = !isSelected;
    }

    /// A group has read all of a partition.
    void commit(OperatedSite site) {
        if (site.model.writable().isEmpty()) return;
        TopicModel topic = at.oneOf(site.model.writable());
        int index = at.chance.below(topic.partitions.size());
        TopicModel.Part part = topic.partitions.get(index);
        String group = at.oneOf(GROUPS);
        at.story.add("at " + site + ": " + group + " commits " + part.end + " in " + topic.name + "-" + index);
        site.admin.groupOffsets().commit(group, Map.of(new TopicPartition(topic.name, index), part.end));
        part.offsets.put(group, part.end);
    }

    /// No record is as old as any of these retentions.
    String retention() {
        return Long.toString(TimeUnit.DAYS.toMillis(8 + at.chance.below(100)));
    }

    void changeDefault(OperatedSite site) {
        site.model.retention = retention();
        at.story.add("at " + site + ": the default retention becomes " + site.model.retention);
        site.admin.configs().alter(AdminConfigs.BROKER, "",
                List.of(new ConfigOp("log.retention.ms", ConfigOp.SET, site.model.retention)));
    }

    void changeRetention(OperatedSite site) {
        if (site.model.writable().isEmpty()) return;
        TopicModel topic = at.oneOf(site.model.writable());
        topic.retention = retention();
        at.must(site, "topic", "alter", topic.name, "-c", "retention.ms=" + topic.retention);
    }

    void changeAcl(OperatedSite site) {
        List<Permit> readers = site.model.acls.stream().filter(each -> !each.principal().equals(LIMITED))
                .filter(each -> site.model.isWritable(each.name())).sorted(Comparator.comparing(Permit::principal))
                .toList();
        if (!readers.isEmpty() && at.oneIn(2)) {
            Permit gone = at.oneOf(readers);
            at.must(site, "acl", "revoke", gone.principal(), "describe", "topic", gone.name());
            site.model.acls.remove(gone);
        } else if (!site.model.writable().isEmpty()) {
            String topic = at.oneOf(site.model.writable()).name;
            if (!Workplace.TOPICS.containsKey(topic)) return;
            var granted = new Permit("User:reader" + ++names + "x", ALLOW, AclOperation.DESCRIBE, TOPIC, topic);
            at.must(site, "acl", "grant", granted.principal(), "describe", "topic", topic);
            site.model.acls.add(granted);
        }
    }

    void changeUser(OperatedSite site) {
        if (!site.model.users.isEmpty() && at.oneIn(2)) {
            String user = at.oneOf(List.copyOf(site.model.users));
            at.story.add("at " + site + ": " + user + " is removed");
            site.admin.users().remove(user, ScramMechanism.SHA_256);
            site.model.users.remove(user);
            return;
        }
        String user = "person" + ++names + "x";
        at.story.add("at " + site + ": " + user + " is added");
        site.admin.users().alter(user, CredentialChange.of(
                new AlterUserScramCredentialsRequest.Upsertion(user, ScramMechanism.SHA_256.code(),
                        ScramMechanism.ITERATIONS_MIN, new byte[16], new byte[32])));
        site.model.users.add(user);
    }

    void addQuota(OperatedSite site) {
        String client = "client" + ++names + "x";
        at.story.add("at " + site + ": " + client + " gets a quota");
        var entry = new AlterClientQuotasRequest.Entry(
                List.of(new AlterClientQuotasRequest.Entity("client-id", client)),
                List.of(new AlterClientQuotasRequest.Operation("producer_byte_rate", 1_000_000, false)));
        site.admin.links().askAny(new AlterClientQuotasRequest(List.of(entry), false), AlterClientQuotasResponse.class);
        site.model.quotas.add(client);
    }
}
