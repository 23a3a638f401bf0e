package moldau.broker.observer;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import moldau.base.Clock;
import moldau.state.group.common.GroupEvents;
import moldau.state.group.common.MembershipEvent;
import moldau.wire.message.DescribeClusterResponse.Event;
import moldau.wire.message.DescribeClusterResponse.GroupActivity;
import moldau.wire.observer.MembershipChange;
import moldau.wire.observer.ObservedText;

/// Keeps the last events of the groups that one event loop coordinates, and how often they commit. At its limit of
/// memory, it forgets the oldest events of all groups first.
public final class GroupHistories implements GroupEvents.Listener {

    static final int EVENTS_MAX = 50;

    private static final int ENTRY_BYTES = 240;
    private static final int RHYTHM_BYTES = 96;

    private final ObserverSwitch state;
    private final Clock clock;
    private final GroupEventLog log;
    private final long bytesMax;
    private final Map<String, ArrayDeque<Entry>> byGroup = new HashMap<>();
    private final LinkedHashSet<Entry> byAge = new LinkedHashSet<>();
    /// The group that has not committed for the longest time comes first.
    private final LinkedHashMap<String, CommitRhythm> rhythms = new LinkedHashMap<>(16, 0.75f, true);
    private long eventBytes;
    private long rhythmBytes;

    private static final class Entry {
        final String group;
        final Event event;
        long atMs;
        long repeats;

        Entry(String group, Event event, long atMs) {
            this.group = group;
            this.event = event;
            this.atMs = atMs;
        }

        int heapBytes() {
            return ENTRY_BYTES + ObservedText.heapBytes(group, event.memberId(), event.instanceId(), event.clientId(),
                    event.host(), event.detail(), event.clientReason());
        }
    }

    public GroupHistories(ObserverSwitch state, Clock clock, GroupEventLog log, long bytesMax) {
        this.state = state;
        this.clock = clock;
        this.log = log;
        this.bytesMax = bytesMax;
    }

    @Override
    public void saw(MembershipEvent it) {
        if (state.isOn()) state.run(() -> note(ObservedText.of(it.group()), it));
    }

    private void note(String group, MembershipEvent it) {
        MembershipEvent.Who who = it.member();
        var event = new Event(0, it.change().word(), 0, ObservedText.of(who.memberId()),
                ObservedText.of(Objects.requireNonNullElse(who.instanceId(), "")), ObservedText.of(who.clientId()),
                ObservedText.address(who.host()), ObservedText.of(it.detail()), ObservedText.of(it.clientReason()));
        // The removal of a disconnected member has a line of its own, with its times.
        if (it.change() != MembershipChange.DISCONNECTED) log.write(group, event);
        if (it.change() == MembershipChange.DELETED) {
            while (byGroup.containsKey(group)) forgetOldest(group);
            forgetRhythm(group);
        } else {
            keep(new Entry(group, event, clock.nowMs()));
        }
    }

    private void keep(Entry entry) {
        ArrayDeque<Entry> events = byGroup.computeIfAbsent(entry.group, _ -> new ArrayDeque<>(2));
        if (events.peekLast() instanceof Entry last && last.event.equals(entry.event)) {
            last.atMs = entry.atMs;
            last.repeats++;
            return;
        }
        events.add(entry);
        byAge.add(entry);
        eventBytes += entry.heapBytes();
        if (events.size() > EVENTS_MAX) forgetOldest(entry.group);
        while (eventBytes > bytesMax / 4 * 3) forgetOldest(byAge.getFirst().group);
    }

    private void forgetOldest(String group) {
        Entry oldest = byGroup.get(group).remove();
        if (byGroup.get(group).isEmpty()) byGroup.remove(group);
        byAge.remove(oldest);
        eventBytes -= oldest.heapBytes();
    }

    @Override
    public void committed(String group, long gapMs) {
        if (state.isOn()) state.run(() -> rhythm(ObservedText.of(group)).committed(gapMs, clock.nowMs()));
    }

    private CommitRhythm rhythm(String group) {
        if (rhythms.get(group) instanceof CommitRhythm known) return known;
        var fresh = new CommitRhythm(clock.nowMs());
        rhythms.put(group, fresh);
        rhythmBytes += RHYTHM_BYTES + ObservedText.heapBytes(group);
        while (rhythmBytes > bytesMax / 4) forgetRhythm(rhythms.keySet().iterator().next());
        return fresh;
    }

    private void forgetRhythm(String group) {
        if (rhythms.remove(group) != null) rhythmBytes -= RHYTHM_BYTES + ObservedText.heapBytes(group);
    }

    /// Adds a group's history to what its coordinator says. Returns nothing of either while the observer is off.
    public GroupActivity describe(String name, Supplier<GroupActivity> ofCoordinator) {
        if (!state.isOn()) return GroupActivity.DEFAULT;
        try {
            String group = ObservedText.of(name);
            long nowMs = clock.nowMs();
            GroupActivity activity = ofCoordinator.get().withEvents(byGroup.getOrDefault(group, new ArrayDeque<>())
                    .stream().map(each -> each.event.withAgeMs(nowMs - each.atMs).withRepeats(each.repeats)).toList());
            return rhythms.get(group) instanceof CommitRhythm it
                    ? activity.withCommitIntervalMs(it.intervalMs()).withCommitsRegularly(it.isRegular()) : activity;
        } catch (RuntimeException | Error bug) {
            state.failed(bug);
            return GroupActivity.DEFAULT;
        }
    }
}
