package moldau.state.group.share;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.state.group.common.Assignment;
import moldau.wire.Uuid;

/// Kafka's assignor `simple`: every partition gets as many members as it takes for none to be idle, members get
/// about as many partitions each, and keep what they had as far as that allows.
public final class SimpleAssignor {
    static final String NAME = "simple";

    private final Map<String, Assignment> before;
    private final Map<String, Assignment.Growing> after = new TreeMap<>();

    private record Seat(Uuid topic, int partition, Set<String> members) {}

    private SimpleAssignor(Map<String, Assignment> before) {
        this.before = before;
    }

    /// @param wishes the subscribed topics of each member
    /// @param partitions the partitions to assign
    public static Map<String, Assignment> assign(
            SortedMap<String, Set<Uuid>> wishes, Assignment partitions, Map<String, Assignment> before) {
        var assignor = new SimpleAssignor(before);
        for (String each : wishes.keySet()) assignor.after.put(each, new Assignment.Growing());
        if (new HashSet<>(wishes.values()).size() == 1) {
            assignor.spread(List.copyOf(wishes.keySet()), partitions.only(wishes.firstEntry().getValue()::contains));
        } else {
            for (Uuid topic : partitions.byTopic().keySet()) {
                assignor.spread(wishes.keySet().stream().filter(it -> wishes.get(it).contains(topic)).toList(),
                        partitions.only(topic::equals));
            }
        }
        var targets = new TreeMap<String, Assignment>();
        assignor.after.forEach((member, growing) -> targets.put(member, growing.build()));
        return targets;
    }

    private void spread(List<String> members, Assignment partitions) {
        var seats = new ArrayList<Seat>();
        partitions.byTopic().forEach((topic,
                all) -> all.forEach(it -> seats.add(new Seat(topic, it, new TreeSet<>()))));
        if (members.isEmpty() || seats.isEmpty()) return;
        int sharing = Math.ceilDiv(members.size(), seats.size());
        long places = (long) sharing * seats.size();
        var room = new long[members.size()];
        for (int i = 0; i < room.length; i++) {
            room[i] = Math.ceilDiv(places * (i + 1), room.length) - Math.ceilDiv(places * i, room.length);
            Assignment had = before.getOrDefault(members.get(i), Assignment.NONE);
            for (Seat seat : seats) {
                if (room[i] > 0 && seat.members.size() < sharing && had.contains(seat.topic, seat.partition)) {
                    seat.members.add(members.get(i));
                    room[i]--;
                }
            }
        }
        // Level by level, so that no partition is without a member while another gets its second.
        int turn = 0;
        for (int level = 1; level <= sharing; level++) {
            for (Seat seat : seats) {
                for (int tried = 0; seat.members.size() < level && tried < room.length; tried++) {
                    if (room[turn] > 0 && seat.members.add(members.get(turn))) room[turn]--;
                    turn = (turn + 1) % room.length;
                }
            }
        }
        for (Seat seat : seats) for (String each : seat.members) after.get(each).add(seat.topic, seat.partition);
    }
}
