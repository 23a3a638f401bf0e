package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Amounts;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.ClientPage;
import moldau.wire.message.DescribeClusterResponse.Use;
import moldau.wire.observer.UseKind;

/// Who uses the cluster, as far as its brokers have seen.
///
/// @param rows refused clients first, and then the busiest
/// @param observedMs for how long all brokers that have answered have been observing; -1 if none has
/// @param gaps sentences that name the brokers whose clients may be missing
public record ClientCensus(List<ClientUsage> rows, long observedMs, List<String> gaps) {

    /// Brokers that have started within this time of each other are not worth a sentence.
    private static final long TOGETHER_MS = 60_000;

    /// @param topic empty for all
    /// @param user a name or a principal; empty for all
    /// @param withNodes whether to include the nodes' own clients
    public record Filter(String topic, String user, boolean withNodes) {}

    /// Blocks.
    ///
    /// @param isDown tests for the brokers that are known not to respond
    /// @throws moldau.client.Refused without `Describe` on the cluster
    public static ClientCensus take(ClusterAdmin admin, Filter filter, IntPredicate isDown) {
        var brokers = brokers(admin).stream().collect(Collectors.partitioningBy(
                each -> each.isFenced() || isDown.test(each.brokerId()),
                Collectors.mapping(DescribeClusterResponse.Broker::brokerId, Collectors.toList())));
        ObservedClients observed = ObservedClients.ask(admin, brokers.get(false),
                DescribeClusterRequest.ClientQuery.DEFAULT.withUser(filter.user)
                        .withTopics(filter.topic.isEmpty() ? List.of() : List.of(filter.topic)));
        for (int each : brokers.get(true)) observed.gaps().put(each, ObservedClients.SILENT);
        return of(observed, filter);
    }

    private static List<DescribeClusterResponse.Broker> brokers(ClusterAdmin admin) {
        try {
            return admin.nodes().describe(true, false).brokers();
        } catch (Refused e) {
            // Apache Kafka before 4.0 cannot list the brokers that are down.
            if (e.code() != Errors.UNSUPPORTED_VERSION) throw e;
            return admin.nodes().describe().brokers();
        }
    }

    static ClientCensus of(ObservedClients observed, Filter filter) {
        var times = observed.byBroker().values().stream().mapToLong(ClientPage::observedMs).summaryStatistics();
        var gaps = new ArrayList<String>();
        observed.gaps().forEach((broker, why) -> gaps.add("Broker " + broker + " " + why + "."));
        observed.byBroker().forEach((broker, page) -> {
            if (times.getMax() - page.observedMs() > TOGETHER_MS) {
                gaps.add("Broker " + broker + " began to count only " + Amounts.span(page.observedMs()) + " ago.");
            }
            if (page.hasOverflowed()) {
                gaps.add("Broker " + broker + " has had more clients than it can list. The rest count as others.");
            }
        });
        List<ClientUsage> rows = observed.byBroker().values().stream().flatMap(each -> each.clients().stream())
                .filter(each -> filter.withNodes || !each.isNode())
                .collect(Collectors.groupingBy(ClientCensus::identity, LinkedHashMap::new, Collectors.toList()))
                .values().stream().flatMap(ClientCensus::rows)
                .filter(each -> filter.topic.isEmpty() || each.topic() != null)
                .sorted(Comparator.comparing(ClientUsage::hasTraffic)
                        .thenComparingLong(each -> -each.bytesPerSecond())
                        .thenComparing(each -> String.valueOf(each.topic()))
                        .thenComparing(each -> each.client().clientId())).toList();
        return new ClientCensus(rows, times.getCount() == 0 ? -1 : times.getMin(), gaps);
    }

    private static List<Object> identity(Client it) {
        return List.of(it.user(), it.clientId(), it.host(), it.listener(), it.software(), it.softwareVersion(),
                it.isNode());
    }

    /// @param parts one client, as each broker has it
    private static Stream<ClientUsage> rows(List<Client> parts) {
        Client client = parts.stream().filter(each -> each.refusals() > 0)
                .min(Comparator.comparingLong(Client::refusalAgeMs)).orElse(parts.getFirst()).withUses(List.of())
                .withConnections(parts.stream().mapToInt(Client::connections).sum())
                .withRefusals(parts.stream().mapToLong(Client::refusals).sum());
        Collection<Use> uses = parts.stream().flatMap(each -> each.uses().stream()).collect(
                Collectors.toMap(each -> List.of(each.kind(), each.name()), each -> each, ClientUsage::plus)).values();
        List<String> groups = uses.stream().filter(UseKind.JOINS::is).map(Use::name).sorted().toList();
        return Stream.concat(Stream.of(new ClientUsage(client, null, groups)).filter(_ -> client.refusals() > 0),
                uses.stream().filter(each -> !UseKind.JOINS.is(each) || each.errorCount() > 0)
                        .map(each -> new ClientUsage(client, each, groups)));
    }

    /// Returns a sentence that says which time the rows cover. A topic is never called unused, because a monthly job
    /// may use it.
    public String coverage() {
        if (observedMs < 0) return "No broker lists its clients.";
        return (rows.isEmpty() ? "No client seen in the last " : "Clients seen in at least the last ")
                + Amounts.span(observedMs) + ", on the topics that you may describe.";
    }
}
