package moldau.broker.observer;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import moldau.base.Clock;
import moldau.wire.message.DescribeClusterResponse.GroupLag;
import moldau.wire.message.DescribeClusterResponse.LagPage;

/// Where a node puts up the lag of the groups that it coordinates, so that other nodes need not fetch their offsets.
/// Callable from any thread.
public final class LagBoard {

    private static final int PAGE_GROUPS = 1_000;

    private record Posted(NavigableMap<String, GroupLag> groups, boolean isWhole, long atMs) {}

    private final Clock clock;
    private volatile boolean isInUse;
    private volatile Posted posted;

    public LagBoard(Clock clock) {
        this.clock = clock;
    }

    /// Announces that results will be posted.
    public void open() {
        isInUse = true;
    }

    /// @param isWhole false while a coordinator is loading
    public void post(List<GroupLag> groups, boolean isWhole) {
        var byName = new TreeMap<String, GroupLag>();
        for (GroupLag each : groups) byName.put(each.groupId(), each);
        posted = new Posted(byName, isWhole, clock.nowMs());
    }

    /// Returns null if this node does not compute lag.
    ///
    /// @param after empty for the first page
    public LagPage page(String after) {
        Posted last = posted;
        if (last == null) return isInUse ? LagPage.DEFAULT : null;
        var groups = new ArrayList<GroupLag>();
        Iterator<GroupLag> rest = last.groups.tailMap(after, after.isEmpty()).values().iterator();
        while (rest.hasNext() && groups.size() < PAGE_GROUPS) groups.add(rest.next());
        String next = rest.hasNext() ? groups.getLast().groupId() : null;
        return new LagPage(clock.nowMs() - last.atMs, last.isWhole, next, groups);
    }
}
