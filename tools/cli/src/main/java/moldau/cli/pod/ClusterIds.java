package moldau.cli.pod;

import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.net.Wait;

/// Gets the cluster id from the running controllers. The Helm chart cannot supply it: a random id would change with
/// every `helm template`, and an id derived from the release name would be reused by every reinstallation.
///
/// @param others the hosts of the controllers, without this pod
/// @param ask returns the cluster id of the node on a host, or null if none runs there
record ClusterIds(List<String> others, UnaryOperator<String> ask) {
    private List<String> reportedIds() {
        return others.stream().map(ask).filter(Objects::nonNull).toList();
    }

    /// Blocks until the controllers that run agree on an id.
    ///
    /// @param ifNone the id for a cluster in which no controller has one yet; null to wait for one
    String await(String ifNone, PrintStream out) {
        Wait wait = Wait.inRealTime();
        while (true) {
            Set<String> ids = Set.copyOf(reportedIds());
            if (ids.size() == 1) return ids.iterator().next();
            if (ids.isEmpty() && ifNone != null) return ifNone;
            Founding.pause(wait, ids.isEmpty() ? "the cluster's id from " + String.join(", ", others)
                    : "which of the clusters " + ids + " this is; delete the volumes of the other one", out);
        }
    }

    /// Rejects a volume if a majority of the controllers reports another cluster id. A minority may itself have the
    /// wrong volumes. If too few respond, the node starts, and the quorum rejects its requests if the id is wrong.
    ///
    /// @param controllers the number of controllers, including this pod if it is one
    void expect(String ofVolume, int controllers) {
        List<String> reportedIds = reportedIds();
        for (String each : reportedIds) {
            if (each.equals(ofVolume) || 2 * Collections.frequency(reportedIds, each) <= controllers) continue;
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", "the volume belongs to another cluster, such as an"
                    + " earlier installation: its cluster id is " + ofVolume + ", but the controllers have " + each)
                    .hint("if its data is not needed", "delete the pod's PersistentVolumeClaim, and then the pod");
        }
    }
}
