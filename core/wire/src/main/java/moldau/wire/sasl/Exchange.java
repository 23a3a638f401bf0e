package moldau.wire.sasl;

import java.security.MessageDigest;
import java.util.Map;
import moldau.base.Kerberos;
import moldau.base.fault.Malformed;
import moldau.wire.ScramMechanism;

/// The client side of one SASL exchange. It may block, so it never runs on an event loop.
interface Exchange {
    /// Returns the response to the server's challenge.
    ///
    /// @param challenge empty for the first message
    /// @return null if the exchange is complete
    /// @throws Malformed if the server's proof is wrong or its message is invalid
    byte[] answer(byte[] challenge);

    /// @param nonce an unpredictable value for SCRAM
    /// @param host the server's host, for the Kerberos service ticket
    static Exchange of(Credentials credentials, String nonce, String host) {
        if (credentials.tokens() != null) return new ByToken(credentials.tokens());
        if (credentials.tickets() != null) return new ByTicket(credentials.tickets(), host);
        ScramMechanism scram = ScramMechanism.of(credentials.mechanism());
        return scram == null ? new Plain(credentials) : new Scram(scram, credentials, nonce);
    }

    /// PLAIN (RFC 4616): `NUL user NUL password`.
    final class Plain implements Exchange {
        private final Credentials credentials;
        private boolean hasSentInitialResponse;

        Plain(Credentials credentials) {
            this.credentials = credentials;
        }

        @Override
        public byte[] answer(byte[] challenge) {
            if (hasSentInitialResponse) return null;
            hasSentInitialResponse = true;
            return ScramText.utf8("\0" + credentials.user() + "\0" + credentials.password().reveal());
        }
    }

    /// OAUTHBEARER (RFC 7628): sends the token, and acknowledges a rejection with the byte 0x01.
    final class ByToken implements Exchange {
        private static final byte[] NOD = {1};

        private final Bearer.Supplier tokens;
        private boolean hasSentInitialResponse;

        ByToken(Bearer.Supplier tokens) {
            this.tokens = tokens;
        }

        @Override
        public byte[] answer(byte[] challenge) {
            if (hasSentInitialResponse) return challenge.length == 0 ? null : NOD;
            hasSentInitialResponse = true;
            return tokens.firstMessage();
        }
    }

    /// GSSAPI (RFC 4752): both ends prove who they are.
    final class ByTicket implements Exchange {
        private final Tickets tickets;
        private final String host;
        private Kerberos.GssExchange talk;

        ByTicket(Tickets tickets, String host) {
            this.tickets = tickets;
            this.host = host;
        }

        @Override
        public byte[] answer(byte[] challenge) {
            if (talk == null) talk = tickets.talk(host);
            return talk.isOver() ? null : talk.answer(challenge);
        }
    }

    /// SCRAM: the other end proves that it knows the password's keys, too.
    final class Scram implements Exchange {
        private final ScramMechanism mechanism;
        private final Credentials credentials;
        private final String nonce;
        private String first;
        private byte[] signature;

        Scram(ScramMechanism mechanism, Credentials credentials, String nonce) {
            this.mechanism = mechanism;
            this.credentials = credentials;
            this.nonce = nonce;
        }

        @Override
        public byte[] answer(byte[] challenge) {
            if (first == null) {
                first = "n=" + ScramText.escaped(credentials.user()) + ",r=" + nonce
                        + (credentials.byToken() ? ",tokenauth=true" : "");
                return ScramText.utf8(ScramText.HEADER + first);
            }
            Map<String, String> parts = ScramText.read(ScramText.text(challenge));
            if (signature == null) return proof(ScramText.text(challenge), parts);
            if (!MessageDigest.isEqual(signature, ScramText.bytes(parts, "v"))) {
                throw new Malformed("the SCRAM server's signature is wrong, so the server does not know the password");
            }
            return null;
        }

        private byte[] proof(String serverFirst, Map<String, String> parts) {
            String whole = ScramText.part(parts, "r");
            if (!whole.startsWith(nonce) || whole.length() == nonce.length()) {
                throw new Malformed("the SCRAM nonce that came back does not match");
            }
            int iterations = iterations(ScramText.part(parts, "i"));
            byte[] salted = mechanism.salted(credentials.password().reveal(), ScramText.bytes(parts, "s"), iterations);
            String last = "c=biws,r=" + whole;
            String all = first + "," + serverFirst + "," + last;
            signature = mechanism.signature(mechanism.serverKey(salted), all);
            return ScramText.utf8(last + ",p=" + ScramText.base64(mechanism.proof(salted, all)));
        }

        /// Checks the iteration count. Too few would let a fake server brute-force the password from our proof, and too
        /// many would waste our CPU.
        private static int iterations(String text) {
            int iterations = text.matches("\\d{1,7}") ? Integer.parseInt(text) : 0;
            if (iterations < ScramMechanism.ITERATIONS_MIN || iterations > 1_000_000) {
                throw new Malformed("the SCRAM server's iteration count is out of range: expected "
                        + ScramMechanism.ITERATIONS_MIN + " to 1000000");
            }
            return iterations;
        }
    }
}
