package moldau.cli.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.apply.AclRules;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.state.cluster.Acl;
import moldau.status.EachBroker;
import moldau.wire.Errors;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse;

/// Finds the [Extension]s that the brokers, topics and groups of a cluster use. An Apache broker does not show
/// `moldau.*` settings, so topics and groups are described by a Moldau broker.
final class ExtensionSurvey {
    private static final String OWN = "moldau.";
    private static final String HTTP_LISTENERS = "moldau.http.listeners";
    private static final String DURABILITY = "moldau.durability";
    private static final byte DEFAULT_SOURCE = 5;
    private static final int RESOURCES_PER_REQUEST = 200;

    /// @param type `broker`, `topic`, `group` or `principal`
    /// @param setting such as `moldau.durability=fsync`; empty if no setting asks for it
    record Use(Extension extension, String type, String name, String setting) {}

    private final ClusterAdmin admin;
    private final List<Use> uses = new ArrayList<>();

    private ExtensionSurvey(ClusterAdmin admin) {
        this.admin = admin;
    }

    /// Returns all uses of extensions, ordered by extension.
    ///
    /// @throws Refused if some settings may not be read, because an incomplete list would make a switch look safe
    static List<Use> of(ClusterAdmin admin) {
        var survey = new ExtensionSurvey(admin);
        int broker = survey.brokers();
        survey.describe(broker, AdminConfigs.TOPIC, "topic").forEach(survey::topic);
        survey.describe(broker, AdminConfigs.GROUP, "group")
                .forEach((name, all) -> survey.settings("group", name, all));
        survey.deletedTopics(broker);
        survey.groupAcls();
        survey.uses.sort(Comparator.comparing(Use::extension));
        return survey.uses;
    }

    /// Records the extensions in the brokers' settings, and returns the id of a broker that runs Moldau.
    private int brokers() {
        int moldau = -1;
        var listeners = EachBroker.settings(admin, List.of(HTTP_LISTENERS)).all();
        var durabilities =
                admin.configs().describe(AdminConfigs.BROKER, listeners.keySet(), List.of(DURABILITY)).await();
        var settings = admin.configs().describe(AdminConfigs.BROKER, listeners.keySet(), null).await();
        for (int id : listeners.keySet()) {
            String name = Integer.toString(id);
            // Moldau always has a value for this setting, and Apache Kafka shows none for a setting it does not know.
            List<DescribeConfigsResponse.Config> http = listeners.get(id);
            if (http.isEmpty() || http.getFirst().value() == null) continue;
            moldau = id;
            if (http.getFirst().configSource() == DEFAULT_SOURCE) uses.add(new Use(Extension.HTTP, "broker", name, ""));
            if (flushesByDefault(durabilities.get(id))) uses.add(new Use(Extension.FSYNC, "broker", name, ""));
            settings("broker", name, settings.get(id));
        }
        if (moldau >= 0) return moldau;
        throw Failure.of(Exit.NOT_FOUND, "M-2010 NOT_RUNNING",
                "no broker of this cluster runs Moldau, and Apache Kafka does not show moldau.* settings");
    }

    /// A value that somebody has set is found among the broker's other settings.
    private static boolean flushesByDefault(List<DescribeConfigsResponse.Config> durability) {
        return durability.stream().anyMatch(each -> each.configSource() == DEFAULT_SOURCE
                && Extension.ofSetting(each.name(), each.value()) == Extension.FSYNC);
    }

    private void deletedTopics(int broker) {
        admin.trash().listRequest().awaitFrom(broker).stream().map(each -> each.name()).distinct().sorted()
                .forEach(each -> uses.add(new Use(Extension.DELETED_TOPICS, "topic", each, "")));
    }

    private void groupAcls() {
        try {
            AclRules.find(admin, AclRules.ALL).stream().filter(Acl::isForGroup).map(Acl::principal).distinct()
                    .sorted().forEach(each -> uses.add(new Use(Extension.GROUP_ACLS, "principal", each, "")));
        } catch (Refused refused) {
            if (refused.code() == Errors.SECURITY_DISABLED) return;
            if (refused.code() != Errors.CLUSTER_AUTHORIZATION_FAILED) throw refused;
            uses.add(new Use(Extension.GROUP_ACLS, "principal", "unknown, because you may not list ACLs", ""));
        }
    }

    private void topic(String name, List<DescribeConfigsResponse.Config> all) {
        if (name.equals(ConditionalBatch.TOPIC)) uses.add(new Use(Extension.SCHEMA_REGISTRY, "topic", name, ""));
        if (value(all, "remote.storage.enable").equalsIgnoreCase("true")) {
            boolean isCompacted = value(all, "cleanup.policy").contains("compact");
            uses.add(new Use(isCompacted ? Extension.COMPACTED_REMOTE_STORAGE : Extension.REMOTE_STORAGE, "topic", name,
                    isCompacted ? "moldau.remote.compact=true" : "remote.storage.enable=true"));
        }
        settings("topic", name, all);
    }

    private static String value(List<DescribeConfigsResponse.Config> all, String key) {
        return all.stream().filter(each -> each.name().equals(key) && each.value() != null)
                .map(DescribeConfigsResponse.Config::value).findFirst().orElse("");
    }

    private void settings(String type, String name, List<DescribeConfigsResponse.Config> all) {
        for (DescribeConfigsResponse.Config each : all) {
            boolean isSet = each.configSource() != DEFAULT_SOURCE || TopicState.isApart(each);
            if (!each.name().startsWith(OWN) || !isSet) continue;
            Extension extension = Extension.ofSetting(each.name(), each.value());
            String setting = each.value() == null ? each.name() : each.name() + "=" + each.value();
            if (extension != null) uses.add(new Use(extension, type, name, setting));
        }
    }

    /// The settings of all resources of a type, by name.
    private Map<String, List<DescribeConfigsResponse.Config>> describe(int broker, byte type, String word) {
        List<String> all = AdminConfigs.listed(admin.configs().listRequest(List.of(type)).awaitFrom(broker)).stream()
                .map(AdminConfigs.Resource::name).toList();
        var found = new TreeMap<String, List<DescribeConfigsResponse.Config>>();
        for (int from = 0; from < all.size(); from += RESOURCES_PER_REQUEST) {
            List<String> some = all.subList(from, Math.min(all.size(), from + RESOURCES_PER_REQUEST));
            for (var each : admin.configs().describeRequest(type, some, null).awaitFrom(broker)) {
                // The topic was deleted after it was listed.
                if (each.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION) continue;
                Refused.check(each.errorCode(), word + " " + each.resourceName(), each.errorMessage());
                found.put(each.resourceName(), each.configs().stream().filter(ExtensionSurvey::matters).toList());
            }
        }
        return found;
    }

    private static boolean matters(DescribeConfigsResponse.Config config) {
        return config.name().startsWith(OWN)
                || List.of("remote.storage.enable", "cleanup.policy").contains(config.name());
    }
}
