package moldau.broker.observer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.LeaderPins;
import moldau.state.cluster.TopicImage;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.ClientPage;
import moldau.wire.message.DescribeClusterResponse.Miss;
import moldau.wire.message.DescribeClusterResponse.Reader;
import moldau.wire.message.DescribeClusterResponse.Use;
import moldau.wire.observer.ObservedText;
import moldau.wire.observer.UseKind;

/// Makes one page of the [ClientTable]. Pages are small, because they are made on an event loop.
final class ClientListing {

    private static final int ROWS_MAX = 500;
    /// A page ends after the row with which it has so many uses and positions.
    private static final int ENTRIES_MAX = 2_000;

    private final DescribeClusterRequest.ClientQuery query;
    private final ClusterImage image;
    private final LeaderPins pins;
    private final long nowMs;
    private final Set<String> topics;
    private final Set<String> clientIds;
    private final Set<String> hosts;

    ClientListing(DescribeClusterRequest.ClientQuery query, ClusterImage image, LeaderPins pins, long nowMs) {
        this.query = query;
        this.image = image;
        this.pins = pins;
        this.nowMs = nowMs;
        this.topics = new HashSet<>(query.topics());
        this.clientIds = new HashSet<>(query.clientIds());
        this.hosts = new HashSet<>(query.hosts());
    }

    ClientPage page(ClientTable table) {
        List<ClientTable.Listed> rows = table.after(query.after(), this::isWanted, ROWS_MAX, nowMs);
        var clients = new ArrayList<Client>();
        long next = rows.size() < ROWS_MAX ? -1 : rows.getLast().row().number;
        int entries = 0;
        for (ClientTable.Listed each : rows) {
            List<Use> uses = uses(each.row());
            boolean mayBeMember = isForMembers() && !each.client().isOthers();
            List<Reader> readers = mayBeMember ? readers(each) : List.of();
            List<Miss> misses = mayBeMember ? misses(each) : List.of();
            boolean isRefused = each.client().refusals() > 0 && query.deniedGroup().isEmpty();
            if (uses.isEmpty() && readers.isEmpty() && misses.isEmpty() && !isRefused) continue;
            clients.add(each.client().withUses(uses).withReaders(readers).withMisses(misses));
            entries += uses.size() + misses.size()
                    + readers.stream().mapToInt(reader -> 1 + reader.positions().size()).sum();
            if (entries >= ENTRIES_MAX) {
                next = each.row().number;
                break;
            }
        }
        return new ClientPage(true, 0, table.hasOverflowed(nowMs), next, clients);
    }

    private boolean isForMembers() {
        return !query.groups().isEmpty();
    }

    private boolean isWanted(ClientIdentity it) {
        if (it == ClientIdentity.OTHERS) return query.user().isEmpty();
        if (!isForMembers()) return query.user().isEmpty() || isUser(it.user());
        return clientIds.contains(it.clientId()) && (query.atAnyHost() || hosts.contains(it.host()));
    }

    /// A name may itself have a colon, so it cannot be told from a principal.
    private boolean isUser(String principal) {
        return principal.equals(ObservedText.of(query.user()))
                || principal.equals(ObservedText.of("User:" + query.user()));
    }

    private boolean isWanted(String topic) {
        return topics.isEmpty() || topics.contains(topic);
    }

    private List<Use> uses(ClientRow row) {
        if (!query.deniedGroup().isEmpty()) {
            return Stream.ofNullable(row.use(UseKind.JOINS, query.deniedGroup()))
                    .map(each -> each.describe(false, nowMs)).filter(each -> each.errorCount() > 0).toList();
        }
        return row.uses().stream().filter(each -> each.kind == UseKind.JOINS || isWanted(each.name) && isCurrent(each))
                .map(each -> each.describe(pins.has(each.topicId), nowMs)).toList();
    }

    /// What a client did with a deleted topic says nothing about a new one with the same name.
    private boolean isCurrent(ClientUse use) {
        return use.topicId.isZero() || image.topic(use.name) instanceof TopicImage it && it.id().equals(use.topicId);
    }

    private List<Miss> misses(ClientTable.Listed row) {
        return row.connections().stream().flatMap(each -> each.lookups.describe(image, nowMs).stream())
                .filter(each -> isWanted(each.topic())).toList();
    }

    private List<Reader> readers(ClientTable.Listed row) {
        return row.connections().stream().map(each -> each.positions).filter(Objects::nonNull)
                .map(each -> each.describe(image, this::isWanted, nowMs))
                .filter(each -> each.isPartial() || !each.positions().isEmpty()).toList();
    }
}
