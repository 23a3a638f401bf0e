package moldau.cli.session;

import java.util.HashMap;
import java.util.Map;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.records.value.ReadAs;

/// `--key-as` and `--value-as`, for all topics of a command or, as `orders=integer`, for one.
///
/// @param keys by topic; so are `values`
public record ReadAsOptions(Map<String, ReadAs> keys, Map<String, ReadAs> values) {
    public static final ReadAsOptions NONE = new ReadAsOptions(Map.of(), Map.of());
    public static final String KEY = "--key-as";
    public static final String VALUE = "--value-as";
    private static final String ALL_TOPICS = "";

    public static Grammar addTo(Grammar grammar) {
        return grammar.value(KEY, "[topic=]type", "read keys as one of: " + String.join(", ", ReadAs.words()))
                .value(VALUE, "[topic=]type", "like --key-as, but for values");
    }

    public static ReadAsOptions of(Arguments given) {
        return new ReadAsOptions(choices(given, KEY), choices(given, VALUE));
    }

    private static Map<String, ReadAs> choices(Arguments given, String option) {
        var choices = new HashMap<String, ReadAs>();
        for (String each : given.all(option)) {
            int equals = each.indexOf('=');
            try {
                choices.put(equals < 0 ? ALL_TOPICS : each.substring(0, equals), ReadAs.of(each.substring(equals + 1)));
            } catch (IllegalArgumentException e) {
                throw given.grammar().misused(option + ": " + e.getMessage());
            }
        }
        return choices;
    }

    /// @return null if nothing is chosen for the topic
    public ReadAs key(String topic) {
        return keys.getOrDefault(topic, keys.get(ALL_TOPICS));
    }

    /// @return null if nothing is chosen for the topic
    public ReadAs value(String topic) {
        return values.getOrDefault(topic, values.get(ALL_TOPICS));
    }
}
