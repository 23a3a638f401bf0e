package moldau.base;

import java.util.Map;
import java.util.function.Supplier;

/// Log-ins by Kerberos (RFC 4120), said as SASL's GSSAPI has it (RFC 4752).
///
/// All of it blocks: files are read, and who asks to be let in may have to ask a KDC first.
public interface Kerberos {
    /// The end that lets others in, by a key of its own; each log-in has one [Talk] of it. Needs no KDC.
    ///
    /// @param keytab file that has the key
    /// @param principal whose it is, such as `kafka/broker-1.example.org@EXAMPLE.ORG`
    /// @throws IllegalArgumentException if there is no such key
    Supplier<Talk> acceptor(String keytab, String principal);

    /// Whether a file has a key.
    ///
    /// @throws IllegalArgumentException if it has none, and why
    void check(String keytab, String principal);

    /// Gets a ticket for whoever the options name, from a KDC or from where `kinit` has put it.
    ///
    /// @param options as JAAS has them for `Krb5LoginModule`
    /// @throws moldau.base.fault.Malformed if there is none to be had, and why
    Ticket logIn(Map<String, String> options);

    /// The realm of this machine; empty if its settings name none.
    String realm();

    /// What one shows to be let in.
    interface Ticket {
        /// When it was made, as calendars have it.
        long sinceMs();

        /// When it is of no more use.
        long untilMs();

        /// One log-in.
        ///
        /// @param service the first part of the other end's principal, such as `kafka`
        /// @param host the second part; that of an address is looked up
        Talk talk(String service, String host);
    }

    /// One end of one log-in.
    interface Talk {
        /// What is said to a message of the other end; the first one of who asks is empty.
        ///
        /// @throws moldau.base.fault.Malformed if the other end does not prove who it is
        byte[] answer(byte[] message);

        /// Whether the other end has proved who it is.
        boolean isOver();

        /// The principal of who was let in, as its ticket has it.
        String peer();
    }
}
