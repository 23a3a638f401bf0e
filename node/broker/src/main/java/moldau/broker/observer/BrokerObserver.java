package moldau.broker.observer;

import moldau.base.Containment;
import moldau.base.Loop;
import moldau.base.World;
import moldau.broker.partition.Shards;

/// The parts of the observer that all event loops of a broker share.
public record BrokerObserver(ObserverSwitch state, ClientObserver clients, LagBoard lags) {

    public static BrokerObserver of(World world, Shards shards, Containment containment, boolean isEnabled) {
        var state = new ObserverSwitch(containment, world.clock(), isEnabled);
        var clients = new ClientObserver(state, world.clock(), world.memory(), loop -> shards.on(loop).image());
        return new BrokerObserver(state, clients, new LagBoard(world.clock()));
    }

    /// Creates the part that one event loop owns.
    public GroupHistories histories(World world, Loop loop) {
        return new GroupHistories(state, world.clock(), new GroupEventLog(state, loop, world.clock()),
                world.memory().groupEventBytes() / world.loops().count());
    }
}
