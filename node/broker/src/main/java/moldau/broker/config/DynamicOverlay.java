package moldau.broker.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Settings;
import moldau.state.cluster.ConfigResource;

/// Lays the dynamic settings of the cluster and of one broker over that broker's file.
///
/// The result can always be used. The metadata log may hold values that another controller or an earlier release has
/// accepted, or that do not fit this broker's file. Such a value is passed over, and the layer below it counts.
final class DynamicOverlay {
    private record Given(boolean isForAll, String key, String text) {}

    private final Settings file;
    /// The validation errors of the file alone, for which no dynamic value is blamed.
    private final List<String> tolerated;
    private final List<Given> legal = new ArrayList<>();
    private final List<PassedOver> passedOver = new ArrayList<>();
    private final Settings effective;

    DynamicOverlay(Settings file, Map<String, String> allBrokers, Map<String, String> broker) {
        this.file = file;
        allBrokers.forEach((key, text) -> take(new Given(true, key, text)));
        broker.forEach((key, text) -> take(new Given(false, key, text)));
        this.tolerated = legal.isEmpty() ? List.of() : NodeChecks.complaints(file);
        Settings all = merged(legal);
        this.effective = legal.isEmpty() || conflict(all).isEmpty() ? all : withoutConflicts();
    }

    Settings effective() {
        return effective;
    }

    List<PassedOver> passedOver() {
        return passedOver;
    }

    private void take(Given given) {
        String complaint = StoredValues.complaint(ConfigResource.BROKER, given.key, given.text);
        if (complaint.isEmpty()) legal.add(given);
        else passOver(given, complaint);
    }

    /// Takes one value after the other if it fits those taken so far. One that does not fit is tried again when others
    /// have been taken, because it may depend on them.
    private Settings withoutConflicts() {
        var left = new ArrayList<>(legal);
        boolean hasTaken = true;
        while (hasTaken) {
            hasTaken = false;
            for (Given each : List.copyOf(left)) {
                if (conflictOf(each, left).isEmpty()) hasTaken = left.remove(each);
            }
        }
        for (Given each : left) passOver(each, conflictOf(each, left));
        return merged(legal.stream().filter(each -> !left.contains(each)).toList());
    }

    private String conflictOf(Given tried, List<Given> left) {
        return conflict(merged(legal.stream().filter(each -> each == tried || !left.contains(each)).toList()));
    }

    private String conflict(Settings settings) {
        return NodeChecks.complaints(settings).stream().filter(each -> !tolerated.contains(each))
                .findFirst().orElse("");
    }

    /// Applies dynamic values over the file. A value also overrides its synonyms in other units, such as hours and
    /// milliseconds.
    private Settings merged(List<Given> dynamic) {
        if (dynamic.isEmpty()) return file;
        var texts = new HashMap<>(file.given());
        for (Given each : dynamic) {
            ConfigLayers.sameMeaning(each.key).forEach(texts::remove);
            texts.put(each.key, each.text);
        }
        return Settings.parse(BrokerSettings.TABLE, texts).orThrow();
    }

    private void passOver(Given given, String why) {
        passedOver.add(new PassedOver(given.isForAll ? "all brokers" : "this broker", given.key, why));
    }
}
