package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.ClientPage;
import moldau.wire.message.DescribeClusterResponse.Position;
import moldau.wire.message.DescribeClusterResponse.Reader;
import moldau.wire.message.DescribeClusterResponse.Use;
import moldau.wire.observer.ObservedText;
import moldau.wire.observer.UseKind;

/// Finds where the members of groups fetch. A fetch names no group, and default client ids repeat, so a connection is
/// matched to a member by its client id, address and user, and by the partitions that it reads. Several may fit.
public final class MemberFetches {

    public static final MemberFetches NONE = new MemberFetches(ObservedClients.NONE);

    /// A fetch session reads even its quiet partitions more often than this.
    private static final long ACTIVE_MS = 7_000;
    /// The last fetch of a partition's former owner may end so long after the first fetch of the new one.
    private static final long OVERLAP_MS = 1_000;

    /// One connection's position in one partition.
    public record Fetched(int broker, Client client, Reader reader, Position position) {}

    private record Place(String clientId, TopicPartition partition) {}

    private final ObservedClients observed;
    private final Map<String, List<Client>> byClientId = new HashMap<>();
    private final Map<Place, List<Fetched>> byPlace = new HashMap<>();
    private final Map<Member, Map<Reader, Boolean>> fitting = new IdentityHashMap<>();

    public MemberFetches(ObservedClients observed) {
        this.observed = observed;
        observed.byBroker().forEach((broker, page) -> page.clients().forEach(each -> add(broker, each)));
    }

    private void add(int broker, Client client) {
        byClientId.computeIfAbsent(client.clientId(), _ -> new ArrayList<>()).add(client);
        for (Reader reader : client.readers()) {
            for (Position each : reader.positions()) {
                byPlace.computeIfAbsent(new Place(client.clientId(), partition(each)), _ -> new ArrayList<>(1))
                        .add(new Fetched(broker, client, reader, each));
            }
        }
    }

    /// Blocks.
    ///
    /// @param members by their groups
    /// @param topics empty for all
    /// @param atAnyHost whether to include clients with the same ids at other addresses
    public static MemberFetches ask(ClusterAdmin admin, Collection<Integer> brokers, Map<String, List<Member>> members,
            Collection<String> topics, boolean atAnyHost) {
        List<Member> all = members.values().stream().flatMap(List::stream).toList();
        if (all.isEmpty()) return NONE;
        return new MemberFetches(ObservedClients.ask(admin, brokers, DescribeClusterRequest.ClientQuery.DEFAULT
                .withGroups(List.copyOf(members.keySet())).withTopics(List.copyOf(topics)).withAtAnyHost(atAnyHost)
                .withClientIds(all.stream().map(MemberFetches::clientId).distinct().toList())
                .withHosts(all.stream().map(MemberFetches::host).distinct().toList())));
    }

    public ObservedClients observed() {
        return observed;
    }

    /// Returns the rows of all brokers that have the member's client id, address and user.
    public List<Client> clients(String group, Member member) {
        List<Client> alike = byClientId.getOrDefault(clientId(member), List.of()).stream()
                .filter(each -> each.host().equals(host(member))).toList();
        String name = ObservedText.of(group);
        Set<String> users = alike.stream().filter(each -> joined(each).anyMatch(use -> use.name().equals(name)))
                .map(Client::user).collect(Collectors.toSet());
        return alike.stream().filter(each -> users.isEmpty() || users.contains(each.user())).toList();
    }

    public static Stream<Use> joined(Client client) {
        return client.uses().stream().filter(UseKind.JOINS::is);
    }

    /// Returns the connections that may be those by which the member reads the partition.
    ///
    /// @param all the members of its group
    public List<Fetched> candidates(String group, List<Member> all, Member member, TopicPartition partition) {
        Map<Reader, Boolean> fits = fitting.computeIfAbsent(member, _ -> fits(group, member));
        List<Fetched> found = named(member, partition).stream().filter(each -> fits.containsKey(each.reader)).toList();
        // A lone connection is not ruled out by other partitions, because a rebalance may just have taken those away.
        if (!isAmbiguous(found)) return found;
        List<Fetched> within = found.stream().filter(each -> fits.get(each.reader)).toList();
        if (within.isEmpty()) return found;
        if (all.stream().filter(each -> isAlike(each, member)).count() < 2) return within;
        long newestMs = within.stream().mapToLong(each -> each.position.firstAgeMs()).min().orElseThrow();
        return within.stream().filter(each -> each.position.firstAgeMs() == newestMs
                || each.position.idleMs() < Math.max(ACTIVE_MS, newestMs - OVERLAP_MS)).toList();
    }

    /// Says of each connection with the member's identity whether it reads only partitions that the member has.
    private Map<Reader, Boolean> fits(String group, Member member) {
        var assigned = new HashSet<>(member.assigned());
        var fits = new IdentityHashMap<Reader, Boolean>();
        clients(group, member).stream().flatMap(each -> each.readers().stream()).forEach(reader -> fits.put(reader,
                reader.positions().stream()
                        .allMatch(at -> at.idleMs() > ACTIVE_MS || assigned.contains(partition(at)))));
        return fits;
    }

    /// Returns all connections with the member's client id that read the partition, whoever else they are.
    public List<Fetched> named(Member member, TopicPartition partition) {
        return byPlace.getOrDefault(new Place(clientId(member), partition), List.of());
    }

    /// One consumer has one connection to each broker, and several brokers may have served a partition in turn.
    public static boolean isAmbiguous(List<Fetched> candidates) {
        return candidates.stream().map(Fetched::broker).distinct().count() < candidates.size();
    }

    /// Whether the broker would know of a fetch by this member.
    public boolean wouldSee(int broker, Member member) {
        return observed.byBroker().get(broker) instanceof ClientPage page && page.clients().stream().noneMatch(each ->
                each.isOthers() ? each.connections() > 0
                        : each.clientId().equals(clientId(member))
                                && each.readers().stream().anyMatch(Reader::isPartial));
    }

    /// Returns the offsets at which a group's members began to fetch the wanted partitions, as far as that is known.
    public Map<TopicPartition, Long> firstOffsets(String group, List<Member> all, Predicate<TopicPartition> isWanted) {
        var firsts = new HashMap<TopicPartition, Long>();
        for (Member member : all) {
            for (TopicPartition each : member.assigned()) {
                if (!isWanted.test(each)) continue;
                List<Fetched> found = candidates(group, all, member, each);
                long[] offsets = found.stream().mapToLong(it -> it.position.firstOffset()).distinct().toArray();
                if (isAmbiguous(found) && offsets.length > 1) continue;
                LongStream.of(offsets).filter(it -> it >= 0).min().ifPresent(first -> firsts.put(each, first));
            }
        }
        return firsts;
    }

    public static boolean isAlike(Member one, Member other) {
        return one.clientId().equals(other.clientId()) && one.host().equals(other.host());
    }

    private static String clientId(Member member) {
        return ObservedText.of(member.clientId());
    }

    private static String host(Member member) {
        return ObservedText.address(member.host());
    }

    private static TopicPartition partition(Position position) {
        return new TopicPartition(position.topic(), position.partition());
    }
}
