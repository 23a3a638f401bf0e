package moldau.registry.rule;

import java.util.List;
import java.util.Locale;
import moldau.records.subject.RegistryError;

/// The mode of the registry, a context or a subject, which decides the changes that it accepts.
public enum RegistryMode {
    READWRITE,
    READONLY,
    /// As `READONLY`, whatever is set for contexts and subjects below.
    READONLY_OVERRIDE,
    /// Requests supply the schema ids, and compatibility is not checked.
    IMPORT;

    public static RegistryMode named(String name) {
        for (RegistryMode each : values()) if (each.name().equals(name.toUpperCase(Locale.ROOT))) return each;
        throw new RegistryError(RegistryError.INVALID_MODE,
                "'" + name + "' is not a mode: expected one of " + List.of(values()));
    }
}
