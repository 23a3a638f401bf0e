package moldau.trials.simulation;

import java.util.List;

/// A setting that can be changed while everything goes on, and what it is changed to.
///
/// @param values in turn; empty if nobody changes it
/// @param reason why nobody does; empty if somebody does
record Tuning(String setting, List<String> values, String reason) {
    static Tuning to(String setting, Object... values) {
        return new Tuning(setting, List.of(values).stream().map(Object::toString).toList(), "");
    }

    static Tuning never(String setting, String reason) {
        return new Tuning(setting, List.of(), reason);
    }

    String value(int drawn) {
        return values.get(drawn % values.size());
    }
}
