package moldau.state.streams;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The assignor `sticky`: members run equally many tasks, give or take one, and within that a task stays where it
/// is, or goes where its state is. No process has a task twice, in whatever roles.
public final class StickyTasks {
    public static final String NAME = "sticky";

    /// Interleaves the sub-topologies, so that a member that must give up tasks loses some of each.
    private static final Comparator<GroupTask> ACROSS =
            Comparator.comparingInt(GroupTask::partition).thenComparing(GroupTask::subtopology);
    private static final Comparator<Place> LIGHTEST =
            Comparator.<Place>comparingDouble(each -> each.host.load()).thenComparingInt(Place::size);

    private final List<Place> places = new ArrayList<>();
    private final Map<GroupTask, List<Place>> acquainted = new HashMap<>();

    /// One member.
    ///
    /// @param before its last target
    /// @param offsets how far the stores are that it has on disk, as sums over their changelogs
    public record Candidate(String process, TaskRoles before, Map<GroupTask, Long> offsets) {}

    /// One process.
    private static final class Host {
        final Set<GroupTask> tasks = new HashSet<>();
        int members;

        double load() {
            return (double) tasks.size() / members;
        }
    }

    private record Place(String member, Candidate candidate, Host host, TaskRoles given) {
        int size() {
            return given.active().size() + given.standby().size();
        }

        boolean ran(GroupTask task) {
            return candidate.before.active().contains(task);
        }

        /// Ranks how much of a task's state this member has. A higher value means less to restore.
        long stateRank(GroupTask task) {
            return ran(task) ? Long.MAX_VALUE
                    : candidate.before.standby().contains(task) ? Long.MAX_VALUE - 1
                    : candidate.offsets.getOrDefault(task, 0L);
        }
    }

    /// Each member's quota of tasks. The remainder of the division goes to the members that need it first.
    private final class Room {
        private final int part;
        private int spare;

        Room(int tasks) {
            part = tasks / places.size();
            spare = tasks % places.size();
            for (Place each : places) spare -= Math.max(0, each.size() - part);
        }

        boolean isLeft(Place place) {
            return place.size() < part || place.size() == part && spare > 0;
        }

        void give(Place place, Set<GroupTask> role, GroupTask task) {
            if (place.size() >= part) spare--;
            role.add(task);
            place.host.tasks.add(task);
        }
    }

    private StickyTasks(SortedMap<String, Candidate> members) {
        var hosts = new HashMap<String, Host>();
        members.forEach((id, candidate) -> {
            Host host = hosts.computeIfAbsent(candidate.process, _ -> new Host());
            host.members++;
            var place = new Place(id, candidate, host, new TaskRoles(new HashSet<>(), new HashSet<>(), Set.of()));
            places.add(place);
            Set<GroupTask> known = candidate.before.all();
            known.addAll(candidate.offsets.keySet());
            for (GroupTask each : known) acquainted.computeIfAbsent(each, _ -> new ArrayList<>()).add(place);
        });
    }

    /// @param tasks each with whether it has stores
    /// @param standbys copies of each task with stores, as far as there are processes for them
    /// @return the target of each member
    public static SortedMap<String, TaskRoles> assign(
            SortedMap<String, Candidate> members, SortedMap<GroupTask, Boolean> tasks, int standbys) {
        var targets = new TreeMap<String, TaskRoles>();
        if (members.isEmpty()) return targets;
        var round = new StickyTasks(members);
        round.placeActive(tasks.keySet());
        int copies = (int) Math.min(standbys, members.values().stream().map(Candidate::process).distinct().count() - 1);
        var wanted = new ArrayList<GroupTask>();
        tasks.forEach((task, hasStores) -> {
            for (int i = 0; hasStores && i < copies; i++) wanted.add(task);
        });
        round.placeStandbys(wanted, tasks.size() + wanted.size());
        for (Place each : round.places) targets.put(each.member, each.given);
        return targets;
    }

    private void placeActive(Set<GroupTask> tasks) {
        var room = new Room(tasks.size());
        var open = new ArrayList<>(tasks);
        open.sort(ACROSS);
        open.removeIf(task -> run(room, task, withMostState(task, place -> place.ran(task) && room.isLeft(place))));
        open.removeIf(task -> run(room, task, withMostState(task, room::isLeft)));
        open.sort(null);
        for (GroupTask each : open) run(room, each, lightest(room::isLeft));
    }

    private void placeStandbys(List<GroupTask> open, int total) {
        var room = new Room(total);
        open.sort(ACROSS.reversed());
        open.removeIf(task -> copy(room, task,
                withMostState(task, place -> room.isLeft(place) && !place.host.tasks.contains(task))));
        for (GroupTask each : open) copy(room, each, lightest(place -> !place.host.tasks.contains(each)));
    }

    private static boolean run(Room room, GroupTask task, Place place) {
        if (place != null) room.give(place, place.given.active(), task);
        return place != null;
    }

    private static boolean copy(Room room, GroupTask task, Place place) {
        if (place != null) room.give(place, place.given.standby(), task);
        return place != null;
    }

    /// Who has most of the task's state; null if nobody who may take it has any.
    private Place withMostState(GroupTask task, Predicate<Place> may) {
        return acquainted.getOrDefault(task, List.of()).stream().filter(may)
                .min(Comparator.<Place>comparingLong(each -> each.stateRank(task)).reversed().thenComparing(LIGHTEST))
                .orElse(null);
    }

    private Place lightest(Predicate<Place> may) {
        return places.stream().filter(may).min(LIGHTEST).orElseThrow();
    }
}
