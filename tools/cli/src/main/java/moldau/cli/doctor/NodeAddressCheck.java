package moldau.cli.doctor;

import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import moldau.base.Endpoint;
import moldau.broker.config.Listener;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminQuorum;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeQuorumResponse;

/// Checks the addresses that nodes use among themselves, and reports only problems. A client often has no route to
/// them. So a failed connection counts only if this machine reaches the same listener of another node.
final class NodeAddressCheck {
    private static final List<String> KEYS = List.of("listeners", "advertised.listeners", "inter.broker.listener.name",
            "security.inter.broker.protocol");

    /// @param step names the node, as in `broker 2`
    /// @param fix names the setting
    private record Address(int id, String step, String listener, Endpoint at, String fix) {
        String lead() {
            return "Other nodes are told to reach " + step + " at " + listener + "://" + at + ". ";
        }
    }

    private final ConnectionCheck connections;
    private final Endpoint bootstrap;
    private final SortedMap<Integer, Endpoint> brokers;
    private final Map<Integer, Map<String, String>> settings = new HashMap<>();

    /// @param brokers those that respond, at their addresses for this client
    NodeAddressCheck(ConnectionCheck connections, Endpoint bootstrap, SortedMap<Integer, Endpoint> brokers) {
        this.connections = connections;
        this.bootstrap = bootstrap;
        this.brokers = brokers;
        DoctorCommand.atOnce(List.copyOf(brokers.keySet()), id -> Map.of(id, settings(id, brokers.get(id))))
                .forEach(settings::putAll);
    }

    private Map<String, String> settings(int broker, Endpoint at) {
        String name = Integer.toString(broker);
        try {
            return connections.requests().configs(at, AdminConfigs.BROKER, List.of(name), KEYS)
                    .getOrDefault(name, Map.of());
        } catch (Refused | Unreachable _) {
            return Map.of();
        }
    }

    /// Checks the inter-broker listeners.
    List<CheckResult> ofBrokers() {
        if (brokers.size() < 2) return List.of();
        List<Address> all = brokers.keySet().stream().filter(id -> !settings.get(id).isEmpty()).map(this::interBroker)
                .toList();
        var results = new ArrayList<CheckResult>();
        if (all.size() < brokers.size()) {
            results.add(CheckResult.skipped("addresses of brokers", "The settings of " + (brokers.size() - all.size())
                    + " brokers cannot be read. This check needs the DescribeConfigs permission on the cluster."));
        }
        // The machine's name stands in for a wildcard, and a client is not told that name.
        List<Address> named = all.stream().filter(each -> !each.at.isWildcard()).toList();
        Map<Integer, CheckResult> found = problems(named, Set.of());
        Set<Integer> unfollowed = unfollowed();
        for (Address each : all) {
            if (!unfollowed.contains(each.id)) continue;
            found.putIfAbsent(each.id, CheckResult.warning("address of " + each.step, each.lead() + "None of the"
                    + " partitions that it leads has a follower in sync, so other brokers may not reach it there.",
                    each.fix));
        }
        results.addAll(found.values());
        return results;
    }

    private Address interBroker(int id) {
        Map<String, String> its = settings.get(id);
        String name = its.getOrDefault("inter.broker.listener.name",
                its.getOrDefault("security.inter.broker.protocol", "PLAINTEXT")).strip().toUpperCase(Locale.ROOT);
        Endpoint at = Listener.addressesIn(its.getOrDefault("advertised.listeners", its.get("listeners")))
                .getOrDefault(name, new Endpoint("", 0));
        boolean isClients = at.port() == 0 || at.isWildcard() && at.port() == brokers.get(id).port();
        return new Address(id, "broker " + id, name, isClients ? brokers.get(id) : at, "On broker " + id + ", give "
                + name + " an address in advertised.listeners that all brokers can reach.");
    }

    /// Returns the brokers that lead partitions with running followers, of which none is in sync.
    private Set<Integer> unfollowed() {
        var isAlone = new HashMap<Integer, Boolean>();
        try {
            var all = connections.requests().metadata(bootstrap, null);
            all.topics().stream().flatMap(topic -> topic.partitions().stream())
                    .filter(each -> each.replicaNodes().stream().filter(brokers::containsKey).count() > 1)
                    .forEach(each -> isAlone.merge(each.leaderId(), each.isrNodes().size() == 1, Boolean::logicalAnd));
        } catch (Refused | Unreachable _) {
            // The check of the partitions sends the same request, and reports its failure.
        }
        isAlone.values().removeIf(each -> !each);
        return isAlone.keySet();
    }

    /// Checks the voters' addresses, which a cluster tells from Apache Kafka 3.9 on.
    ///
    /// @param silent the voters that do not fetch from the leader
    List<CheckResult> ofVoters(AdminQuorum.Status answer, List<Integer> silent) {
        DescribeQuorumResponse.Partition quorum = answer.partition();
        boolean isStatic = quorum.currentVoters().getFirst().replicaDirectoryId().equals(Uuid.ZERO);
        var all = new ArrayList<Address>();
        for (var node : answer.nodes()) {
            if (node.listeners().isEmpty()) continue;
            var first = node.listeners().getFirst();
            var at = new Endpoint(first.host(), first.port());
            // These are the leader's settings. It never connects to itself, and others may have another entry for it.
            if (isStatic && node.nodeId() == quorum.leaderId() && at.isLoopback()) continue;
            all.add(new Address(node.nodeId(), "controller " + node.nodeId(), first.name(), at, isStatic
                    ? "Correct its entry in controller.quorum.voters on all nodes."
                    : "On controller " + node.nodeId() + ", give " + first.name() + " an address in"
                            + " advertised.listeners that all nodes can reach, and restart it."));
        }
        Map<Integer, CheckResult> found = problems(all, Set.copyOf(silent));
        for (Address each : isStatic ? List.<Address>of() : all) {
            Endpoint told = Listener.addressesIn(settings.getOrDefault(each.id, Map.of()).get("advertised.listeners"))
                    .get(each.listener);
            if (told == null || told.isWildcard() || told.equals(each.at) || all.size() < 2) continue;
            found.putIfAbsent(each.id, CheckResult.warning("address of " + each.step, "Controller " + each.id
                    + " advertises " + told + ", but the quorum keeps " + each.at + ". It takes a new address only"
                    + " when another node has reached the controller there.", each.fix));
        }
        return List.copyOf(found.values());
    }

    /// Returns the first problem of each address, by the id of its node.
    ///
    /// @param down the nodes that are known not to run
    private Map<Integer, CheckResult> problems(List<Address> all, Set<Integer> down) {
        boolean hasMachines = all.stream().anyMatch(each -> !each.at.isLoopback() && !each.at.isWildcard())
                || brokers.values().stream().filter(each -> !each.isLoopback()).map(Endpoint::host).distinct()
                        .count() > 1;
        List<String> failures = all.size() < 2 ? List.of("") : all.stream()
                .gather(Gatherers.mapConcurrent(DoctorCommand.ADDRESSES_AT_ONCE, this::failure)).toList();
        boolean isInside = false;
        for (int i = 0; i < all.size(); i++) {
            isInside |= failures.get(i).isEmpty() && !(hasMachines && all.get(i).at.isLoopback());
        }
        var found = new TreeMap<Integer, CheckResult>();
        for (int i = 0; i < all.size(); i++) {
            Address each = all.get(i);
            String step = "address of " + each.step;
            Address twin = all.stream().filter(other -> other != each && other.at.equals(each.at)).findFirst()
                    .orElse(null);
            if (twin != null) {
                found.put(each.id, CheckResult.failed(step, each.lead() + "That is also the address of " + twin.step
                        + ".", each.fix));
            } else if (hasMachines && (each.at.isLoopback() || each.at.isWildcard())) {
                found.put(each.id, CheckResult.warning(step, each.lead() + "That works only on its own machine.",
                        each.fix));
            } else if (isInside && !failures.get(i).isEmpty() && !down.contains(each.id)) {
                found.put(each.id, CheckResult.warning(step, each.lead() + failures.get(i)
                        + " This machine reaches the same listener of other nodes.", each.fix));
            }
        }
        return found;
    }

    /// Returns why no connection can be made, or an empty string.
    private String failure(Address address) {
        if (address.at.isWildcard()) return "That is no address to connect to.";
        try {
            connections.connect(address.at);
            return "";
        } catch (UnknownHostException _) {
            return "That name does not resolve.";
        } catch (IOException e) {
            return "No connection can be made: " + e.getMessage() + ".";
        }
    }
}
