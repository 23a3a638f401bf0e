package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Routes;
import moldau.status.Retention;
import moldau.wire.Errors;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse.Config;
import moldau.wire.message.MetadataResponse;

/// The API for changing settings. With `"dry": true` the cluster only validates the change, and the response says which
/// records it would delete.
final class SettingApi {
    /// The prefix that turns a topic's retention setting into the name of the broker's default for it.
    private static final String OF_BROKERS = "log.";
    /// The settings that brokers fall back on, in this order, if `log.retention.ms` is not set.
    private static final List<String> COARSE = List.of("log.retention.minutes", "log.retention.hours");

    private final CallerClients cluster;
    private final Views views;
    private final Runnable changed;

    /// @param changed invalidates the cached views of topics
    SettingApi(CallerClients cluster, Views views, Runnable changed) {
        this.cluster = cluster;
        this.views = views;
        this.changed = changed;
    }

    void answerOn(Routes routes) {
        routes.post("/api/settings", explained(this::changeBrokers))
                .post("/api/topics/{topic}/settings", explained(this::changeTopic))
                .get("/api/groups/{group}/settings", explained(this::describeGroup))
                .post("/api/groups/{group}/settings", explained(this::changeGroup));
    }

    private void changeTopic(Call call) throws IOException {
        String topic = call.part("topic");
        JsonBody given = JsonBody.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        ClusterAdmin admin = cluster.admin();
        Settings.change(admin, AdminConfigs.TOPIC, topic, given);
        var cut = new RetentionCut(admin);
        Map<String, String> set = given.texts("set");
        if (!given.flag("dry")) {
            changed.run();
        } else if (Retention.KEYS.stream().anyMatch(set::containsKey) || set.containsKey(TopicState.RETENTION_FROM)) {
            List<Config> configs = admin.configs().of(AdminConfigs.TOPIC, topic, null);
            var changes = new HashMap<String, String>();
            for (Config each : configs) {
                if (!set.containsKey(each.name())) continue;
                changes.put(each.name(), after(each, Settings.TOPIC, set.get(each.name())));
            }
            cut.consider(topic, configs, changes);
        }
        SmallAnswer.send(call, cut.reckon(views));
    }

    /// Changes the settings of the named broker, or else the cluster-wide defaults.
    private void changeBrokers(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        String broker = given.text("broker", "");
        ClusterAdmin admin = cluster.admin();
        Settings.change(admin, AdminConfigs.BROKER, broker, given);
        var cut = new RetentionCut(admin);
        Map<String, String> set = given.texts("set");
        if (!given.flag("dry")) changed.run();
        else if (Retention.KEYS.stream().anyMatch(key -> set.containsKey(OF_BROKERS + key))) inherit(cut, broker, set);
        SmallAnswer.send(call, cut.reckon(views));
    }

    /// Adds a change of broker defaults to the estimate, for every topic that does not override them.
    private void inherit(RetentionCut cut, String broker, Map<String, String> set) {
        ClusterAdmin admin = cluster.admin();
        String asked = broker.isEmpty() ? anyBroker() : broker;
        var inherited = new HashMap<String, String>();
        for (Config each : admin.configs().of(AdminConfigs.BROKER, asked, null)) {
            if (!set.containsKey(each.name()) || !each.name().startsWith(OF_BROKERS)) continue;
            inherited.put(each.name().substring(OF_BROKERS.length()),
                    after(each, broker.isEmpty() ? Settings.BROKERS : Settings.BROKER, set.get(each.name())));
        }
        List<String> topics = admin.topics().list().stream().map(MetadataResponse.Topic::name).toList();
        admin.configs().ofEach(AdminConfigs.TOPIC, topics, null).forEach((topic, configs) -> {
            var changes = new HashMap<>(inherited);
            for (Config each : configs) if (each.configSource() == Settings.TOPIC) changes.remove(each.name());
            cut.consider(topic, configs, changes);
        });
    }

    /// Returns a setting's value after a change at one config source, or null if it is not known.
    ///
    /// @param value null if the setting is deleted at that source
    private String after(Config config, byte source, String value) {
        String told = value != null ? value : Settings.below(config, source);
        if (told != null || !List.of("retention.ms", OF_BROKERS + "retention.ms").contains(config.name())) return told;
        try {
            List<Config> coarse = cluster.admin().configs().of(AdminConfigs.BROKER, anyBroker(), COARSE);
            return COARSE.stream().flatMap(key -> coarse.stream().filter(each -> each.name().equals(key)))
                    .map(each -> Settings.inUnitOf(config.name(), each.name(), each.value()))
                    .filter(Objects::nonNull).findFirst().orElse(null);
        } catch (Refused e) {
            if (e.code() == Errors.CLUSTER_AUTHORIZATION_FAILED) return null;
            throw e;
        }
    }

    private String anyBroker() {
        return views.anyBroker();
    }

    private void describeGroup(Call call) throws IOException {
        List<Config> configs = cluster.admin().configs().of(AdminConfigs.GROUP, call.part("group"), null);
        call.json(json -> {
            json.writeStartObject();
            Settings.write(json, "settings", configs);
            json.writeEndObject();
        });
    }

    private void changeGroup(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        Settings.change(cluster.admin(), AdminConfigs.GROUP, call.part("group"), given);
        SmallAnswer.send(call, Map.of());
    }
}
