package moldau.base;

import java.util.Map;
import java.util.function.Supplier;

/// Kerberos authentication (RFC 4120) over SASL/GSSAPI (RFC 4752).
///
/// Every method blocks, because it reads files or, on the client side, may have to contact a KDC.
public interface Kerberos {
    /// Returns the server side, which supplies one [GssExchange] per authentication. It needs no KDC.
    ///
    /// @param keytab the file that holds the server's key
    /// @param principal the server's principal, such as `kafka/broker-1.example.org@EXAMPLE.ORG`
    /// @throws IllegalArgumentException if there is no such key
    Supplier<GssExchange> acceptor(String keytab, String principal);

    /// Checks that the keytab holds a key for the principal.
    ///
    /// @throws IllegalArgumentException with the reason, if it does not
    void check(String keytab, String principal);

    /// Obtains a ticket-granting ticket from a KDC, or from the ticket cache that `kinit` has filled.
    ///
    /// @param options the JAAS options of `Krb5LoginModule`
    /// @throws moldau.base.fault.Malformed with the reason, if no ticket can be obtained
    Ticket logIn(Map<String, String> options);

    /// The realm of this machine; empty if its settings name none.
    String realm();

    /// A client's ticket-granting ticket.
    interface Ticket {
        /// When the ticket became valid, in milliseconds since the epoch.
        long sinceMs();

        /// When the ticket expires, in milliseconds since the epoch.
        long untilMs();

        /// Starts the client side of one authentication.
        ///
        /// @param service the first part of the server's principal, such as `kafka`
        /// @param host the second part; an IP address is resolved to its host name
        GssExchange talk(String service, String host);
    }

    /// The client or server side of one GSSAPI exchange.
    interface GssExchange {
        /// Returns the reply to a token of the peer. The client starts the exchange by passing an empty token.
        ///
        /// @throws moldau.base.fault.Malformed if the peer fails to authenticate
        byte[] answer(byte[] message);

        /// Whether the other end has proved who it is.
        boolean isOver();

        /// The principal of the authenticated peer.
        String peer();
    }
}
