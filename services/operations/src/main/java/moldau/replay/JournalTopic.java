package moldau.replay;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.wire.Errors;
import moldau.wire.inventory.CarriedSettings;

/// The topic of a [ReplayJournal], which an operator may have created with settings under which it forgets.
record JournalTopic(ClusterAdmin admin, String name) {
    private static final String CLEANUP = "cleanup.policy";

    boolean exists() {
        return admin.topics().find(name) != null;
    }

    /// Returns false if the topic was already there.
    boolean createIfMissing() {
        if (exists()) return false;
        int brokers = admin.nodes().describe().brokers().size();
        try {
            admin.topics().create(TopicSpec.ofState(name, brokers, Map.of(CLEANUP, "compact")), false);
            return true;
        } catch (Refused refused) {
            if (refused.code() != Errors.TOPIC_ALREADY_EXISTS) throw refused;
            return false;
        }
    }

    /// Returns a warning unless the topic is known to keep its entries.
    Optional<String> flaw() {
        Map<String, String> settings =
                CarriedSettings.values(admin.configs().ofEach(AdminConfigs.TOPIC, List.of(name), null)
                        .getOrDefault(name, List.of()));
        if (!settings.containsKey(CLEANUP)) {
            return Optional.of("You may not read the settings of " + name + ". It keeps what was sent only with "
                    + CLEANUP + "=compact.");
        }
        boolean forgets = settings.get(CLEANUP).contains("delete") && Stream.of("retention.ms", "retention.bytes")
                .anyMatch(each -> !settings.getOrDefault(each, "").startsWith("-"));
        return !forgets ? Optional.empty() : Optional.of("The retention of " + name + " will delete what it knows of"
                + " this replay. Give that topic " + CLEANUP + "=compact.");
    }
}
