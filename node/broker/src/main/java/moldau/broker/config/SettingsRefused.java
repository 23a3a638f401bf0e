package moldau.broker.config;

import java.util.List;

/// The settings can be read, but a node must not run with them in this version.
public final class SettingsRefused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<String> complaints;

    private SettingsRefused(List<String> complaints) {
        super(String.join("\n", complaints), null, false, false);
        this.complaints = complaints;
    }

    /// Lets a node go on whose settings ask for no protection, or for such as there is.
    ///
    /// @throws SettingsRefused if one is asked for that is missing
    public static void unlessProtected(NodeSettings node) {
        List<String> missing = Protection.missing(node.settings());
        if (!missing.isEmpty()) throw new SettingsRefused(missing);
    }

    /// What turned out only when it was used, such as a key that cannot be read.
    public static SettingsRefused because(String complaint) {
        return new SettingsRefused(List.of(complaint));
    }

    /// What is asked for and missing: each names the setting, the reason and the cure.
    public List<String> complaints() {
        return complaints;
    }
}
