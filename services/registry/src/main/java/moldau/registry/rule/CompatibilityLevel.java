package moldau.registry.rule;

import java.util.List;
import java.util.Locale;
import moldau.records.subject.RegistryError;

/// How a new version must be compatible with the latest one, or with all if the level is transitive. Backward means
/// that the new schema can read old data, and forward that old schemas can read new data.
public enum CompatibilityLevel {
    NONE, BACKWARD, BACKWARD_TRANSITIVE, FORWARD, FORWARD_TRANSITIVE, FULL, FULL_TRANSITIVE;

    public static CompatibilityLevel named(String name) {
        for (CompatibilityLevel each : values()) if (each.name().equals(name.toUpperCase(Locale.ROOT))) return each;
        throw new RegistryError(RegistryError.INVALID_LEVEL,
                "'" + name + "' is not a compatibility level: expected one of " + List.of(values()));
    }

    boolean isBackward() {
        return name().startsWith("BACKWARD") || name().startsWith("FULL");
    }

    boolean isForward() {
        return name().startsWith("FORWARD") || name().startsWith("FULL");
    }

    public boolean isTransitive() {
        return name().endsWith("TRANSITIVE");
    }
}
