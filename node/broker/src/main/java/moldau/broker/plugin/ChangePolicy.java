package moldau.broker.plugin;

import java.util.concurrent.CompletableFuture;
import moldau.state.cluster.Problem;
import moldau.state.cluster.Vetting;

/// The policy plug-ins for creating topics and altering configs. If a plug-in fails, the change is refused.
public interface ChangePolicy {
    /// Whether it has rules for changes of this kind.
    boolean judges(Vetting.Change change);

    /// Does not block.
    ///
    /// @return completes on any thread, within a limited time, and never exceptionally
    CompletableFuture<Problem> judge(Vetting.Change change);
}
