package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Given;
import moldau.http.Routes;
import moldau.status.Retention;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse.Config;
import moldau.wire.message.MetadataResponse;

/// Changes of settings. With `"dry": true` the cluster only judges them, and the answer says what they would delete.
final class SettingApi {
    /// Before a topic's key it makes that of the brokers' setting which topics fall back on.
    private static final String OF_BROKERS = "log.";
    /// What brokers keep records by, in this order, if nothing says it in milliseconds.
    private static final List<String> COARSE = List.of("log.retention.minutes", "log.retention.hours");

    private final CallerClients cluster;
    private final Views views;
    private final Runnable changed;

    /// @param changed forgets what is remembered of topics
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
        Given given = Given.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        Admin admin = cluster.admin();
        Settings.change(admin, Admin.TOPIC, topic, given);
        var cut = new RetentionCut(admin);
        Map<String, String> set = given.texts("set");
        if (!given.flag("dry")) {
            changed.run();
        } else if (Retention.KEYS.stream().anyMatch(set::containsKey)) {
            List<Config> configs = admin.configs(Admin.TOPIC, topic, null);
            var changes = new HashMap<String, String>();
            for (Config each : configs) {
                if (!set.containsKey(each.name())) continue;
                changes.put(each.name(), after(each, Settings.TOPIC, set.get(each.name())));
            }
            cut.consider(topic, configs, changes);
        }
        SmallAnswer.send(call, cut.reckon(views));
    }

    /// For all brokers, unless one is named.
    private void changeBrokers(Call call) throws IOException {
        Given given = Given.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        String broker = given.text("broker", "");
        Admin admin = cluster.admin();
        Settings.change(admin, Admin.BROKER, broker, given);
        var cut = new RetentionCut(admin);
        Map<String, String> set = given.texts("set");
        if (!given.flag("dry")) changed.run();
        else if (Retention.KEYS.stream().anyMatch(key -> set.containsKey(OF_BROKERS + key))) inherit(cut, broker, set);
        SmallAnswer.send(call, cut.reckon(views));
    }

    /// Topics follow the brokers in what they do not say themselves.
    private void inherit(RetentionCut cut, String broker, Map<String, String> set) {
        Admin admin = cluster.admin();
        String asked = broker.isEmpty() ? anyBroker() : broker;
        var inherited = new HashMap<String, String>();
        for (Config each : admin.configs(Admin.BROKER, asked, null)) {
            if (!set.containsKey(each.name()) || !each.name().startsWith(OF_BROKERS)) continue;
            inherited.put(each.name().substring(OF_BROKERS.length()),
                    after(each, broker.isEmpty() ? Settings.BROKERS : Settings.BROKER, set.get(each.name())));
        }
        List<String> topics = admin.topics().stream().map(MetadataResponse.Topic::name).toList();
        admin.configs(Admin.TOPIC, topics).forEach((topic, configs) -> {
            var changes = new HashMap<>(inherited);
            for (Config each : configs) if (each.configSource() == Settings.TOPIC) changes.remove(each.name());
            cut.consider(topic, configs, changes);
        });
    }

    /// The value after a change at one source; null if it is not known.
    ///
    /// @param value null to take it back
    private String after(Config config, byte source, String value) {
        String told = value != null ? value : Settings.below(config, source);
        if (told != null || !List.of("retention.ms", OF_BROKERS + "retention.ms").contains(config.name())) return told;
        try {
            List<Config> coarse = cluster.admin().configs(Admin.BROKER, anyBroker(), COARSE);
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
        List<Config> configs = cluster.admin().configs(Admin.GROUP, call.part("group"), null);
        call.json(json -> {
            json.writeStartObject();
            Settings.write(json, "settings", configs);
            json.writeEndObject();
        });
    }

    private void changeGroup(Call call) throws IOException {
        Given given = Given.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        Settings.change(cluster.admin(), Admin.GROUP, call.part("group"), given);
        SmallAnswer.send(call, Map.of());
    }
}
