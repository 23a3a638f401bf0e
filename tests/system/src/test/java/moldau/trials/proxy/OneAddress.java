package moldau.trials.proxy;

import moldau.http.Call;
import moldau.http.Callers;

/// Takes all callers for this machine, as a node without ACLs for hosts does.
final class OneAddress implements Callers {
    @Override
    public String address(Call call) {
        return THIS_MACHINE;
    }

    @Override
    public boolean addressesMatter() {
        return false;
    }

    @Override
    public void checkBrokers(Call call) {}
}
