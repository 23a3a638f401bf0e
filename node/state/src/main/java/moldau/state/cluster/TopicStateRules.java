package moldau.state.cluster;

import java.util.Map;
import moldau.wire.inventory.ThrottleList;
import moldau.wire.inventory.TopicState;
import moldau.wire.mirror.TopicMirror;

/// Keeps a [TopicState] with its own topic, through the requests of tools that know nothing of it.
final class TopicStateRules {
    private TopicStateRules() {}

    /// Removes what can only be true of another topic from the settings of a new one. A failback would otherwise take
    /// it for the promoted copy of its own log.
    static void created(Map<String, String> settings) {
        if (TopicMirror.of(settings::get) == null) TopicMirror.LASTING.forEach(settings::remove);
    }

    /// Adds the state that a request which replaces all settings has left out.
    static void replaced(Map<String, String> before, Map<String, String> after) {
        before.forEach((key, value) -> {
            if (TopicState.has(key)) after.putIfAbsent(key, value);
        });
        for (String key : ThrottleList.KEYS) {
            after.compute(key, (_, value) -> ThrottleList.of(before.get(key)).replacedBy(value));
        }
    }

    /// Returns what to store when one setting is set or deleted. A list that only moves have written is not shown as
    /// the topic's own, so whoever deletes it means their throttle.
    ///
    /// @param wanted null to delete the setting
    /// @return null to store nothing
    static String changed(String key, String stored, String wanted) {
        if (!ThrottleList.KEYS.contains(key)) return wanted;
        ThrottleList list = ThrottleList.of(stored);
        return wanted == null && list.ofUser().isEmpty() ? null : list.replacedBy(wanted);
    }
}
