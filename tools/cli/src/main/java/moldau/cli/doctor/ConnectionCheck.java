package moldau.cli.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.message.MetadataResponse;

/// Does at one address what every client does: it resolves the name, connects, completes TLS and SASL, and requests
/// metadata. Blocks.
///
/// @param settings of the client
record ConnectionCheck(Requests requests, Map<String, String> settings) {
    /// @param metadata what the broker responded; null if the check failed
    /// @param address where the broker was reached; null if the check failed
    record Outcome(CheckResult result, MetadataResponse metadata, InetAddress address) {
        static Outcome failed(String step, String text, String fix) {
            return new Outcome(CheckResult.failed(step, text, fix), null, null);
        }
    }

    Outcome ofBootstrap(Endpoint at) {
        return check("bootstrap", at, "", "Check the address in -b or bootstrap.servers, and the broker's listeners.");
    }

    /// @param bootstrap the address at which the cluster has already responded
    Outcome ofBroker(int id, Endpoint at, Endpoint bootstrap) {
        String step = "broker " + id;
        String fix = "Set advertised.listeners on broker " + id + " to an address at which clients reach that broker."
                + " This client reached the cluster at " + bootstrap + ".";
        String lead = "Broker " + id + " advertises " + at + ". ";
        if (at.isWildcard()) {
            return Outcome.failed(step, lead + "That is an address to bind to, not one to connect to.", fix);
        }
        Outcome outcome = check(step, at, lead, fix);
        boolean hasOthers = outcome.metadata != null && outcome.metadata.brokers().size() > 1;
        return hasOthers && requests.reachesAnother(at, id)
                ? Outcome.failed(step, lead + "Another broker responds at that address.",
                        "Check where published ports, proxies and load balancers lead. " + fix)
                : outcome;
    }

    private Outcome check(String step, Endpoint at, String lead, String addressFix) {
        InetSocketAddress reached;
        try {
            reached = connect(at);
        } catch (UnknownHostException _) {
            return Outcome.failed(step, lead + "The name " + at.host() + " does not resolve on this machine.",
                    addressFix);
        } catch (SocketTimeoutException _) {
            return Outcome.failed(step, lead + "The connection to " + at + " timed out.",
                    "Check firewalls and routes. " + addressFix);
        } catch (IOException e) {
            return Outcome.failed(step, lead + "No connection can be made to " + at + ": " + e.getMessage() + ".",
                    "Check that the broker is running. " + addressFix);
        }
        try {
            var metadata = requests.metadata(at, List.of());
            return new Outcome(CheckResult.ok(step, at + " responds over " + ListenerDiagnosis.protocol(settings)
                    + "."), metadata, reached.getAddress());
        } catch (Refused | Unreachable failure) {
            CheckResult found = new ListenerDiagnosis(step, at, settings,
                    ListenerProbe.of(reached, requests.timeoutMs()), failure, addressFix).result();
            return Outcome.failed(step, lead + found.text(), found.fix());
        }
    }

    /// Tries each address of the name, as clients do.
    InetSocketAddress connect(Endpoint at) throws IOException {
        IOException last = null;
        for (InetAddress each : InetAddress.getAllByName(at.host())) {
            var address = new InetSocketAddress(each, at.port());
            try (var socket = new Socket()) {
                socket.connect(address, requests.timeoutMs());
                return address;
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }
}
