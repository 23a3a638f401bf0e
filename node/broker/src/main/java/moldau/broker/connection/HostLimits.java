package moldau.broker.connection;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.base.Loop;
import moldau.base.World;

/// Resolves the host names in per-host connection limits and quotas to addresses, on a worker thread. It is used on the
/// event loop that accepts connections.
public final class HostLimits implements UnaryOperator<Map<String, Integer>> {
    private final World world;
    private final Loop loop;
    private Map<String, Integer> requestedLimits = Map.of();
    private Map<String, Integer> known = Map.of();

    public HostLimits(World world, Loop loop) {
        this.world = world;
        this.loop = loop;
    }

    @Override
    public Map<String, Integer> apply(Map<String, Integer> wanted) {
        if (wanted != requestedLimits && !wanted.equals(requestedLimits)) {
            requestedLimits = wanted;
            known = wanted;
            lookUp(wanted);
        }
        return known;
    }

    /// Starts the DNS lookups. Until they finish, only the limits that are given by address apply.
    private void lookUp(Map<String, Integer> wanted) {
        var found = new HashMap<>(wanted);
        world.work().run(this, () -> wanted.forEach((host, most) -> {
            for (String address : world.network().addresses(host)) found.put(address, most);
        }), loop, failure -> {
            if (failure != null) throw failure;
            if (wanted.equals(requestedLimits)) known = found;
        });
    }
}
