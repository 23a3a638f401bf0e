package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import moldau.base.Endpoint;

/// The parts of the cluster that would leave a request waiting. Brokers that the controller has fenced leave none
/// waiting, because nothing is sent to those.
///
/// @param silent brokers that the metadata lists as running and that do not respond, with their addresses
/// @param late brokers whose first response is still outstanding
/// @param fenced brokers that the controller knows to be down, which a view may learn only seconds later
/// @param quorum as the console's own node knows it; null if the console has no node
public record Outage(SortedMap<Integer, Endpoint> silent, SortedSet<Integer> late, Set<Integer> fenced,
        QuorumState quorum) {
    public static final Outage NONE =
            new Outage(Collections.emptySortedMap(), Collections.emptySortedSet(), Set.of(), null);
    public static final String NO_CONTROLLER = "This is not available while the quorum has no active controller.";
    public static final String NO_RESPONSE = "This is not available while a part of the cluster does not respond.";

    public boolean hasNoController() {
        return quorum != null && quorum.leader() < 0;
    }

    public boolean isAny() {
        return hasNoController() || !silent.isEmpty() || !late.isEmpty();
    }

    public boolean isDown(int broker) {
        return silent.containsKey(broker) || fenced.contains(broker);
    }

    /// Returns the given brokers without those that are known not to respond.
    public List<Integer> responding(List<Integer> brokers) {
        return brokers.stream().filter(each -> !silent.containsKey(each)).toList();
    }

    /// Returns sentences that name what is missing and what follows from that.
    public List<String> sentences() {
        var all = new ArrayList<String>();
        if (hasNoController()) {
            all.add("The quorum has no active controller. A majority of the controllers"
                    + (quorum.voters().isEmpty() ? "" : " " + list(quorum.voters()))
                    + " must be running and reach each other. Until then, nothing can be created or reassigned,"
                    + " failed leaders are not replaced, and pages show the last metadata that this node received.");
        }
        if (!silent.isEmpty()) {
            all.add((silent.size() == 1 ? "Broker " : "Brokers ") + list(silent.keySet())
                    + (silent.size() == 1 ? " does" : " do") + " not respond at " + list(silent.values())
                    + ". Records, sizes and groups that are kept there are not shown.");
        }
        if (!late.isEmpty()) {
            all.add((late.size() == 1 ? "Broker " : "Brokers ") + list(late) + (late.size() == 1 ? " has" : " have")
                    + " not responded yet.");
        }
        return all;
    }

    private static String list(Collection<?> all) {
        return all.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
