package moldau.base.sim;

import moldau.base.NetworkContract;
import moldau.base.Stage;
import moldau.base.tls.TlsStage;

/// An encrypted network of the simulation keeps the promises of every network.
final class SimTlsNetworkTest extends NetworkContract {
    @Override
    protected Stage open() {
        return new TlsStage(new SimStage(1, Weather.CALM), host());
    }

    @Override
    protected String host() {
        return "n1";
    }

    @Override
    protected boolean opensUnaccepted() {
        return false;
    }
}
