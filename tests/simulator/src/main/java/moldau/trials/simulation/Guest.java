package moldau.trials.simulation;

import moldau.base.sim.Universe;

/// A client that takes part in a run, from a module on which the simulator does not depend.
public interface Guest {
    /// Takes no part.
    Guest NONE = new Guest() {
        @Override
        public void start(Universe universe, String bootstrap) {}

        @Override
        public String whatIsMissing() {
            return "";
        }
    };

    /// @param bootstrap the addresses of the brokers, as in `bootstrap.servers`
    void start(Universe universe, String bootstrap);

    /// What keeps the run from being settled after the faults have ended; empty if nothing does.
    String whatIsMissing();
}
