package moldau.broker.api;

import java.util.Set;
import java.util.TreeSet;

/// What a broker must know of the file that it applies at its start. Any thread may use it.
public final class StartupFile {
    private volatile Set<String> topics = Set.of();
    private volatile boolean isBeingApplied;

    /// Keeps clients from creating the file's topics automatically, with other partitions and settings.
    public void reserve(Set<String> names) {
        topics = Set.copyOf(names);
    }

    public void setBeingApplied(boolean value) {
        isBeingApplied = value;
    }

    public boolean isBeingApplied() {
        return isBeingApplied;
    }

    /// Returns `creation` without the reserved topics. Their clients ask again, as they do after any creation.
    public AutoCreation restricting(AutoCreation creation) {
        return (names, asker) -> {
            var free = new TreeSet<>(names);
            free.removeIf(topics::contains);
            creation.create(free, asker);
        };
    }
}
