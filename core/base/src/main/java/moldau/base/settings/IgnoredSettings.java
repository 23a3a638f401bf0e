package moldau.base.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The settings of one table that are accepted, because configurations written for Apache Kafka have them, and that
/// have no effect. Each has a reason, which is logged for whoever sets it and shown in the reference of settings.
///
/// `EverySettingTest` checks that every declared setting is either read or listed in this way.
public final class IgnoredSettings {
    public static final IgnoredSettings NONE = new IgnoredSettings(Map.of());

    private final Map<String, String> reasons;

    /// @param reasons by key, or by a prefix of keys that ends with a dot; a reason completes the sentence
    ///     "This setting has no effect: ..." and has no full stop
    public IgnoredSettings(Map<String, String> reasons) {
        this.reasons = Map.copyOf(reasons);
    }

    /// This list with more settings that share one reason.
    public IgnoredSettings and(String reason, Setting<?>... settings) {
        var all = new HashMap<>(reasons);
        for (Setting<?> each : settings) all.put(each.key(), reason);
        return new IgnoredSettings(all);
    }

    /// Why a setting has no effect; empty if it has one.
    public String why(String key) {
        for (int end = key.length(); end > 0; end = key.lastIndexOf('.', end - 2) + 1) {
            String why = reasons.get(key.substring(0, end));
            if (why != null) return why;
        }
        return "";
    }

    /// One sentence for each reason, which names the given settings that it concerns. A setting that is given with its
    /// default value asks for nothing, and is left out.
    public List<String> warnings(Settings settings) {
        return warnings(settings, _ -> true);
    }

    /// As [#warnings(Settings)], for the settings that `counts` accepts.
    public List<String> warnings(Settings settings, Predicate<Setting<?>> counts) {
        var keysByReason = new LinkedHashMap<String, List<String>>();
        for (String key : settings.given().keySet()) {
            String why = settings.table().has(key) ? why(key) : "";
            if (why.isEmpty()) continue;
            Setting<?> setting = settings.table().get(key);
            if (settings.get(setting).equals(setting.preset()) || !counts.test(setting)) continue;
            keysByReason.computeIfAbsent(why, _ -> new ArrayList<>()).add(key);
        }
        var warnings = new ArrayList<String>();
        for (var each : keysByReason.entrySet()) {
            List<String> keys = each.getValue();
            warnings.add(String.join(", ", keys) + (keys.size() == 1 ? " has" : " have") + " no effect: "
                    + each.getKey() + ".");
        }
        return warnings;
    }
}
