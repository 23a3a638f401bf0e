package moldau.trials.mirroring;

import java.util.List;
import java.util.function.Consumer;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.wire.mirror.MirrorPhase;

/// Harms the machines of both sites and the network between them, by chance and after each step of a promotion. Every
/// fault ends by itself within a few seconds.
final class SiteFaults {
    private static final long PACE_NANOS = 4 * SiteAdmin.SECOND;
    private static final long LASTS_NANOS_MAX = 4 * SiteAdmin.SECOND;
    private static final long WATCH_NANOS = 20_000_000L;
    private static final long AMBUSH_NANOS_MAX = 400_000_000L;

    private final Universe universe;
    private final List<Site> sites;
    private final Consumer<String> reached;
    private final Chance chance;
    private long untilNanos;

    SiteFaults(Universe universe, List<Site> sites, Consumer<String> reached) {
        this.universe = universe;
        this.sites = sites;
        this.reached = reached;
        this.chance = new Chance(universe.seed(), "faults", 0);
        byChance();
    }

    /// Lets faults begin for so long from now.
    void happenFor(long nanos) {
        untilNanos = universe.nowNanos() + nanos;
    }

    private void byChance() {
        if (universe.nowNanos() < untilNanos) harm(sites.get(chance.below(2)));
        universe.after(chance.below(PACE_NANOS), this::byChance);
    }

    /// Strikes `site` soon after half of the changes to its mirror or to its topics' settings, until it is promoted.
    void ambush(Site site) {
        watch(site, null);
    }

    private void watch(Site site, Object seen) {
        Object now = site.image().configs();
        if (now != seen && site.mirror().phase() == MirrorPhase.PROMOTED) return;
        if (now != seen && chance.below(2) == 0) {
            reached.accept("an ambush on a mirror that is " + site.mirror().phase());
            universe.after(chance.below(AMBUSH_NANOS_MAX), () -> harm(site));
        }
        universe.after(WATCH_NANOS, () -> watch(site, now));
    }

    private void harm(Site site) {
        int id = 1 + chance.below(site.brokers);
        SimHost host = site.host(id);
        Site otherSite = sites.get(chance.below(2));
        SimHost other = otherSite.host(1 + chance.below(otherSite.brokers));
        long nanos = chance.below(LASTS_NANOS_MAX);
        switch (chance.below(5)) {
            case 0, 1 -> {
                boolean losesPower = site.flushes && chance.below(2) == 0;
                if (losesPower) host.cutPower();
                else host.kill();
                universe.after(nanos, () -> site.start(id));
                reached.accept(losesPower ? "a power cut" : "a kill");
            }
            case 2 -> {
                host.pause(nanos);
                reached.accept("a pause");
            }
            case 3 -> {
                universe.fabric().cutBothWays(host, other);
                universe.after(nanos, () -> {
                    universe.fabric().heal(host, other);
                    universe.fabric().heal(other, host);
                });
                reached.accept("a network partition");
            }
            default -> universe.fabric().reset(host, other);
        }
    }
}
