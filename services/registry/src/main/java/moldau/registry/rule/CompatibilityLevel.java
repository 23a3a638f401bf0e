package moldau.registry.rule;

import java.util.List;
import java.util.Locale;

/// What a new version owes to the last one, or if transitive to all: backward, it reads what they wrote; forward, they
/// read what it writes.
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
