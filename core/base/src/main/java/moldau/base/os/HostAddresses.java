package moldau.base.os;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.base.Endpoint;

/// The addresses of host names, in the order in which to try them. A machine that is down does not refuse a connection,
/// and callers give up before the kernel does. If every attempt began at that address, none would reach the others.
/// Callable from any thread.
final class HostAddresses {
    private static final int REMEMBERED_MAX = 1_024;

    private final NameService names;
    /// The address at which the latest failed attempt ended, oldest failure first.
    private final LinkedHashMap<Endpoint, InetAddress> failed = new LinkedHashMap<>();

    interface NameService {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    HostAddresses(NameService names) {
        this.names = names;
    }

    /// Blocks for the name service.
    ///
    /// @return empty if the name is unknown
    List<InetAddress> of(Endpoint to) {
        try {
            var all = new ArrayList<>(List.of(names.lookUp(to.host())));
            Collections.rotate(all, -(all.indexOf(lastFailed(to)) + 1));
            return all;
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    private synchronized InetAddress lastFailed(Endpoint to) {
        return failed.get(to);
    }

    /// Records a failed connection attempt, so that later attempts begin at the next address.
    synchronized void failed(Endpoint to, InetAddress address) {
        failed.remove(to);
        failed.put(to, address);
        if (failed.size() > REMEMBERED_MAX) failed.remove(failed.keySet().iterator().next());
    }
}
