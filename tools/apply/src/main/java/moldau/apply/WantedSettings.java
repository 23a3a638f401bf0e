package moldau.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.base.Spelling;
import moldau.base.settings.Quantities;
import moldau.base.settings.Setting;
import moldau.client.engine.admin.ConfigOp;

/// The settings that a file gives one topic or group. All others go back to their defaults.
final class WantedSettings {
    static final String KEY = "settings";

    /// Kafka 4.0 has removed these settings of topics, so the export of an older cluster can have them.
    private static final String TIME_DIFFERENCE = "message.timestamp.difference.max.ms";
    private static final Set<String> REMOVED =
            Set.of("message.format.version", "message.downconversion.enable", TIME_DIFFERENCE);
    private static final List<String> TIME_LIMITS =
            List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms");

    private final SettingsOwner owner;
    private final YamlValue at;
    private final Map<String, YamlValue> entries;
    private final SortedMap<String, String> values;

    /// @param at the entry of the topic or group
    WantedSettings(SettingsOwner owner, YamlValue at) {
        this.owner = owner;
        this.at = at;
        this.entries = at.find(KEY).map(YamlValue::entries).orElse(Map.of());
        this.values = owner.comparable(
                entries.values().stream().collect(Collectors.toMap(YamlValue::name, this::checkedText)));
    }

    private String checkedText(YamlValue entry) {
        String key = entry.name();
        if (SettingsOwner.isAutomatic(key)) throw entry.problem("a file cannot set " + key + ": the cluster does");
        String text = entry.oneOrMore().stream().map(YamlValue::shortText).collect(Collectors.joining(","));
        if (key.endsWith(".ms") && text.equals("forever")) text = "-1";
        if (key.endsWith(".ms") && Quantities.msOrNone(text) >= 0) text = Long.toString(Quantities.msOrNone(text));
        if (owner.table.has(key) && owner.table.get(key).read(text) instanceof Setting.Reading.Bad<?> bad) {
            throw entry.problem(bad.complaint());
        }
        if (owner.value(key, text) instanceof Number) entry.numeral();
        return text;
    }

    /// Returns the empty text if the file does not have this setting.
    String value(String key) {
        return values.getOrDefault(key, "");
    }

    /// Returns a problem at the line of this setting.
    FileProblem problem(String key, String message) {
        return entries.getOrDefault(key, at).problem(message);
    }

    /// The settings of a topic that is to be created.
    SortedMap<String, String> ofNew(PlanDraft draft) {
        checkNames(Set.of());
        return forCluster(draft.cluster, key -> draft.brokerSettings().containsKey("log." + key));
    }

    /// Leaves out the settings that the cluster no longer has, and sets their successors.
    private SortedMap<String, String> forCluster(TargetCluster cluster, Predicate<String> isKnown) {
        var wanted = new TreeMap<>(values);
        for (String key : values.keySet()) {
            if (!isRemoved(key) || isKnown.test(key)) continue;
            String value = wanted.remove(key);
            List<String> successors = key.equals(TIME_DIFFERENCE) ? TIME_LIMITS : List.of();
            successors.forEach(each -> wanted.putIfAbsent(each, value));
            cluster.warnings().accept("Kafka 4.0 has removed " + key + ", so it is "
                    + (successors.isEmpty() ? "ignored" : "set as " + String.join(" and ", successors)));
        }
        return wanted;
    }

    private boolean isRemoved(String key) {
        return owner == SettingsOwner.TOPIC && REMOVED.contains(key);
    }

    /// Rejects unknown setting names.
    ///
    /// @param described the names that the cluster reports, which may include another vendor's settings
    private void checkNames(Set<String> described) {
        for (YamlValue each : entries.values()) {
            if (owner.table.has(each.name()) || described.contains(each.name()) || isRemoved(each.name())) continue;
            String nearest = Spelling.to(each.name(), owner.table.all().stream().map(Setting::key).toList());
            throw each.problem(owner + "s have no setting '" + each.name() + "'"
                    + (nearest.isEmpty() ? "" : "; did you mean " + nearest + "?"));
        }
    }

    boolean differsFrom(Map<String, String> own) {
        return !owner.comparable(own).equals(values);
    }

    /// Plans the config changes, or returns empty if the settings already match the file.
    ///
    /// @param own the current overrides of the topic or group
    Optional<PlannedChange> plan(TargetCluster cluster, Map<String, String> own, SettingsChanges changes) {
        if (!differsFrom(own)) return Optional.empty();
        SortedMap<String, String> current = owner.comparable(own);
        EffectiveSettings effective = changes.effective(at.name());
        checkNames(effective.names());
        SortedMap<String, String> wanted = forCluster(cluster, effective.names()::contains);
        var keys = new TreeSet<>(current.keySet());
        keys.addAll(wanted.keySet());
        keys.removeIf(key -> Objects.equals(current.get(key), wanted.get(key)));
        if (keys.isEmpty()) return Optional.empty();

        var loss = new DataLoss(effective::now,
                key -> wanted.containsKey(key) ? wanted.get(key)
                        : keys.contains(key) ? effective.afterReset(key) : effective.now(key));
        var operations = new ArrayList<ConfigOp>();
        var lines = new ArrayList<String>();
        var losses = new ArrayList<FileProblem>();
        for (String key : keys) {
            String value = wanted.get(key);
            operations.add(new ConfigOp(key, value == null ? ConfigOp.DELETE : ConfigOp.SET, value));
            String change = owner + " " + at.name() + ": " + key + " " + shown(current.get(key)) + " -> "
                    + shown(value);
            lines.add("~ " + change);
            loss.of(key).ifPresent(how -> losses.add(problem(key, change + " " + how)));
        }
        return Optional.of(changes.batch.add(at, lines, at.name(), operations).losing(losses));
    }

    private static String shown(String value) {
        return value == null ? "(default)" : value.isEmpty() ? "''" : value;
    }
}
