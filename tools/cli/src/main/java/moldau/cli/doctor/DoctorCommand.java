package moldau.cli.doctor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Gatherers;
import moldau.base.Endpoint;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.cli.doctor.CheckResult.Status;
import moldau.cli.doctor.ConnectionCheck.Outcome;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.MetadataResponse.Broker;

/// `moldau doctor`: walks from the bootstrap addresses to each broker, the quorum and the coordinators, and prints the
/// outcome of each step as soon as it is known.
public final class DoctorCommand {
    static final int ADDRESSES_AT_ONCE = 32;
    private static final int TIMEOUT_SECONDS = 5;
    private static final int TIMEOUT_SECONDS_MAX = 600;

    private final Terminal terminal;
    private final boolean isJson;
    private final List<Status> statuses = new ArrayList<>();

    private DoctorCommand(Terminal terminal, boolean isJson) {
        this.terminal = terminal;
        this.isJson = isJson;
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau doctor [-b HOST:PORT] [-o json]")
                .value("--timeout", "seconds", "how long to wait for each connection and response (default: 5)")
                .choice("-o,--output", "json", "print one line of JSON for each step"), words);
        if (given == null) return Exit.OK;
        if (!given.words().isEmpty()) {
            throw given.grammar().misused("did not expect '" + given.words().getFirst() + "': -b names the broker");
        }
        int seconds = given.integer("--timeout", TIMEOUT_SECONDS, 1);
        if (seconds > TIMEOUT_SECONDS_MAX) throw given.grammar().misused("--timeout must be at most 600 seconds");
        var command = new DoctorCommand(terminal, given.has("--output"));
        return Session.run(terminal, given, null, cluster -> command.walk(cluster, seconds * 1_000));
    }

    private int walk(ClusterClients cluster, int timeoutMs) {
        cluster.prefer("socket.connection.setup.timeout.ms", Integer.toString(timeoutMs));
        cluster.prefer("default.api.timeout.ms", Integer.toString(timeoutMs));
        cluster.prefer("request.timeout.ms", Integer.toString(timeoutMs));
        // The checks must see who answers at an address, in order to name it.
        cluster.prefer("metadata.cluster.check.enable", "false");
        var requests = new Requests(cluster.admin(), timeoutMs);
        var connections = new ConnectionCheck(requests, cluster.settings());
        List<Endpoint> addresses = cluster.admin().bootstrap();
        List<Outcome> outcomes = atOnce(addresses, connections::ofBootstrap);
        Outcome first = outcomes.stream().filter(each -> each.metadata() != null).findFirst().orElse(null);
        // One bootstrap address is enough for a client.
        for (Outcome each : outcomes) {
            print(first == null ? each.result() : ofSameCluster(each, first).asWarning());
        }
        if (first != null) walkCluster(cluster.admin(), connections, addresses.get(outcomes.indexOf(first)), first);
        long failed = statuses.stream().filter(Status.FAILED::equals).count();
        if (!isJson) {
            terminal.out().println();
            terminal.out().println(failed > 0 ? failed + (failed == 1 ? " check" : " checks") + " failed."
                    : statuses.contains(Status.WARNING) ? "No check failed, but see the warnings."
                    : "No check failed.");
        }
        return failed > 0 ? Exit.FAILED : Exit.OK;
    }

    private void walkCluster(ClusterAdmin admin, ConnectionCheck connections, Endpoint bootstrap, Outcome entry) {
        List<Broker> brokers = entry.metadata().brokers().stream()
                .sorted(Comparator.comparing(Broker::nodeId)).toList();
        if (brokers.isEmpty()) {
            print(CheckResult.failed("brokers", "The cluster lists no broker for this listener.",
                    "Check that the brokers have registered with the controller, and that advertised.listeners has"
                    + " this listener."));
        }
        List<Outcome> outcomes = atOnce(brokers, each -> connections.ofBroker(each.nodeId(), address(each), bootstrap));
        var reached = new TreeMap<Integer, Endpoint>();
        var advertisers = new HashMap<Endpoint, Integer>();
        for (int i = 0; i < brokers.size(); i++) {
            Broker broker = brokers.get(i);
            CheckResult result = ofBroker(broker, outcomes.get(i), entry,
                    advertisers.putIfAbsent(address(broker), broker.nodeId()));
            if (result.status() != Status.FAILED) reached.put(broker.nodeId(), address(broker));
            print(result);
        }
        Requests requests = connections.requests();
        // A broker describes only its own settings. A lone broker can be asked at the bootstrap address.
        Map<String, String> settings = !reached.isEmpty()
                ? settings(requests, reached.firstKey(), reached.firstEntry().getValue())
                : brokers.size() == 1 ? settings(requests, brokers.getFirst().nodeId(), bootstrap) : Map.of();
        var addresses = new NodeAddressCheck(connections, bootstrap, reached);
        addresses.ofBrokers().forEach(this::print);
        QuorumCheck.of(requests, bootstrap, settings, addresses).forEach(this::print);
        try {
            new ReplicationCheck(requests, bootstrap, settings, brokers, reached.keySet()).results()
                    .forEach(this::print);
        } catch (Refused | Unreachable e) {
            print(CheckResult.failed("coordinators", "The request for metadata failed: " + e.getMessage(),
                    "See the broker's log, or try a longer --timeout."));
        }
        atOnce(List.copyOf(reached.keySet()), broker -> LogCheck.of(requests, broker, reached.get(broker)))
                .forEach(results -> results.forEach(this::print));
        atOnce(List.copyOf(reached.keySet()), broker -> DiskCheck.of(requests, broker, reached.get(broker)))
                .forEach(results -> results.forEach(this::print));
        // Any broker may be a transaction's coordinator, and one that was not reached has been reported.
        boolean hasReachedAll = !brokers.isEmpty() && reached.size() == brokers.size();
        if (hasReachedAll) TransactionCheck.of(admin, bootstrap).forEach(this::print);
        SocketBufferCheck.of(requests, reached).forEach(this::print);
        AclCheck.of(requests, bootstrap, settings).forEach(this::print);
    }

    /// @param twin another broker that advertises the same address; null if there is none
    private static CheckResult ofBroker(Broker broker, Outcome outcome, Outcome entry, Integer twin) {
        String step = outcome.result().step();
        if (twin != null) {
            return CheckResult.failed(step, "Brokers " + twin + " and " + broker.nodeId() + " both advertise "
                    + address(broker) + ", so requests for one of them reach the other.",
                    "Give each broker an address of its own in advertised.listeners.");
        }
        CheckResult result = ofSameCluster(outcome, entry);
        if (result.status() == Status.OK && outcome.address().isLoopbackAddress()
                && !entry.address().isLoopbackAddress()) {
            return CheckResult.warning(step, "Broker " + broker.nodeId() + " advertises " + address(broker)
                    + ", which works only on the broker's own machine.", "For clients on other machines or in"
                    + " containers, set advertised.listeners to an address that they can reach.");
        }
        return result;
    }

    private static CheckResult ofSameCluster(Outcome outcome, Outcome entry) {
        String expected = entry.metadata().clusterId();
        if (outcome.metadata() == null || Objects.equals(outcome.metadata().clusterId(), expected)) {
            return outcome.result();
        }
        return CheckResult.failed(outcome.result().step(), outcome.result().text() + " But it belongs to another"
                + " cluster, " + outcome.metadata().clusterId() + " instead of " + expected + ".",
                "Check bootstrap.servers and the brokers' advertised.listeners.");
    }

    private static Map<String, String> settings(Requests requests, int broker, Endpoint at) {
        String name = Integer.toString(broker);
        try {
            return requests.configs(at, AdminConfigs.BROKER, List.of(name), null).getOrDefault(name, Map.of());
        } catch (Refused | Unreachable _) {
            // The checks that need a setting say that they cannot read it.
            return Map.of();
        }
    }

    private static Endpoint address(Broker broker) {
        return new Endpoint(broker.host(), broker.port());
    }

    static <T, R> List<R> atOnce(List<T> all, Function<T, R> check) {
        return all.stream().gather(Gatherers.mapConcurrent(ADDRESSES_AT_ONCE, check)).toList();
    }

    private void print(CheckResult result) {
        statuses.add(result.status());
        String status = result.status().name().toLowerCase(Locale.ROOT);
        if (isJson) {
            terminal.out().println(new JsonObject().with("step", result.step()).with("status", status)
                    .with("text", result.text()).with("fix", result.fix().isEmpty() ? null : result.fix()));
        } else {
            // Host names, certificates and error messages come from the other end, and must not control the terminal.
            terminal.out().printf("%-8s %s: %s%n", result.status() == Status.FAILED ? "FAILED" : status,
                    result.step(), Printable.escapeMessage(result.text()));
            String fix = Printable.escapeMessage(result.fix());
            if (!fix.isEmpty()) terminal.out().printf("%-8s fix: %s%n", "", fix);
        }
        terminal.out().flush();
    }
}
