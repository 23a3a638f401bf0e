package moldau.records.format;

/// One reason why a reader's schema does not go with a writer's.
///
/// @param changedField where values are read, but as something else; null if they cannot be read at all. It is named
///     as in the earlier version, so that it is equal in that version's comparisons with all later ones.
public record Conflict(String text, String changedField) {
    public static Conflict unreadable(String text) {
        return new Conflict(text, null);
    }

    public Conflict after(String introduction) {
        return new Conflict(introduction + ": " + text, changedField);
    }

    public boolean changesValues() {
        return changedField != null;
    }
}
