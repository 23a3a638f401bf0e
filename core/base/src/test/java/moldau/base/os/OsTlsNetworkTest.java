package moldau.base.os;

import moldau.base.NetworkContract;
import moldau.base.Stage;
import moldau.base.tls.TlsStage;

/// Encrypted TCP keeps the promises of every network.
final class OsTlsNetworkTest extends NetworkContract {
    @Override
    protected Stage open() {
        return new TlsStage(new OsStage(), host());
    }

    @Override
    protected String host() {
        return "127.0.0.1";
    }

    @Override
    protected boolean opensUnaccepted() {
        return false;
    }
}
