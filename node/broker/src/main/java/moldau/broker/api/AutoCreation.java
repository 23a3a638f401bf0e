package moldau.broker.api;

import java.util.Set;
import moldau.broker.connection.Asker;

/// Creates topics that were asked for and do not exist, if the settings allow it. The answer is not
/// waited for: the topics show up in a later Metadata (behaviours 22, 23).
@FunctionalInterface
public interface AutoCreation {
    /// @param asker whose quota pays for those that are not internal
    void create(Set<String> names, Asker asker);

    /// For this node itself.
    default void create(Set<String> names) {
        create(names, Asker.SELF);
    }
}
