package moldau.status;

import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.DescribeClusterRequest.ClientQuery;
import moldau.wire.message.DescribeClusterResponse.ClientPage;

/// What the brokers say about their clients.
///
/// @param byBroker all pages as one, of each broker that observes
/// @param gaps why each other broker says nothing, as the end of a sentence that begins with the broker
public record ObservedClients(SortedMap<Integer, ClientPage> byBroker, SortedMap<Integer, String> gaps) {

    public static final ObservedClients NONE = new ObservedClients(new TreeMap<>(), new TreeMap<>());
    public static final String SILENT = "does not respond";

    /// Blocks.
    public static ObservedClients ask(ClusterAdmin admin, Collection<Integer> brokers, ClientQuery query) {
        var pages = EachBroker.pages(admin, brokers, admin.observations().clients(query), each ->
                each.clientPage() == null || each.clientPage().next() < 0 ? null
                        : admin.observations().clients(query.withAfter(each.clientPage().next())));
        var found = new ObservedClients(new TreeMap<>(), new TreeMap<>());
        for (int broker : brokers) {
            ClientPage last = pages.containsKey(broker) ? pages.get(broker).getLast().clientPage() : null;
            if (last != null && last.isOn()) {
                found.byBroker.put(broker, last.withClients(
                        pages.get(broker).stream().flatMap(each -> each.clientPage().clients().stream()).toList()));
            } else {
                found.gaps.put(broker, !pages.containsKey(broker) ? SILENT
                        : last == null ? "cannot list its clients: it runs Apache Kafka"
                        : "does not observe its clients: see moldau.observer.enable, and its warnings");
            }
        }
        return found;
    }
}
