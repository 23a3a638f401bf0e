package moldau.broker.carrier;

import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Loops;

/// Divides the event loops of a node into groups that share connections, and says which loop carries them. On any loop.
public final class Carriers {
    private final Carrier[] byLoop;
    private final int groupsMin;

    public Carriers(Loops loops) {
        this.byLoop = new Carrier[loops.count()];
        this.groupsMin = loops.connectedMax();
        for (int i = 0; i < byLoop.length; i++) byLoop[i] = new Carrier(loops.data(i));
    }

    public int loopCount() {
        return byLoop.length;
    }

    /// A group consists of neighbors, because their partitions are on neighboring loops of the other node too. Its
    /// loops divide the other nodes among them.
    ///
    /// @param groupsWanted can raise the number of groups
    /// @return null if the loop is alone in its group
    Carrier of(Loop loop, Endpoint at, int groupsWanted) {
        int groups = Math.max(groupsMin, groupsWanted);
        if (groups >= byLoop.length) return null;
        int group = loop.index() * groups / byLoop.length;
        int first = Math.ceilDiv(group * byLoop.length, groups);
        int size = Math.ceilDiv((group + 1) * byLoop.length, groups) - first;
        return size == 1 ? null : byLoop[first + Math.floorMod(at.host().hashCode() + at.port(), size)];
    }
}
