package moldau.broker.security;

import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.base.Kerberos;
import moldau.base.fault.Malformed;
import moldau.base.settings.Secret;
import moldau.broker.connection.Credential;
import moldau.broker.connection.Principal;
import moldau.broker.plugin.LoginUndecided;
import moldau.state.cluster.Scram;
import moldau.wire.ScramMechanism;
import moldau.wire.sasl.Bearer;
import moldau.wire.sasl.ScramText;

/// The server side of one SASL exchange.
interface Exchange {
    /// Evaluates the client's next message. May block.
    ///
    /// @throws Malformed if the message is not valid for the mechanism
    Result next(byte[] message);

    /// As [#next], on an event loop. It is not called where a plug-in checks credentials.
    ///
    /// @return null if the answer could block, in which case [#next] gets the same message on another thread
    default Result nextAtOnce(byte[] message) {
        return next(message);
    }

    /// The user that the client has claimed to be; empty if it has named none.
    default String user() {
        return "";
    }

    /// Returns why the authentication will fail whatever the client sends next, or an empty string if it has not
    /// failed.
    default String trouble() {
        return "";
    }

    /// The result of evaluating a client's message.
    sealed interface Result {
        /// A challenge that the client must answer.
        record Challenge(byte[] bytes) implements Result {}

        /// The authentication has succeeded.
        ///
        /// @param lifetimeMs how long the credentials stay valid, or 0 for no limit
        /// @param negotiated a plug-in's properties of the login, for a principal builder
        record Proved(byte[] bytes, Principal principal, Credential credential, long lifetimeMs,
                Map<String, Object> negotiated) implements Result {
            Proved(byte[] bytes, Principal principal, Credential credential) {
                this(bytes, principal, credential, 0, Map.of());
            }
        }

        /// The authentication has failed.
        ///
        /// @param why the error message for the client
        record Refused(String why) implements Result {}

        /// The proof cannot be checked now. The connection is closed without a response, because clients retry after
        /// that, but not after a refusal.
        record Undecided(String why) implements Result {}
    }

    /// PLAIN (RFC 4616): `authzid NUL user NUL password`.
    final class Plain implements Exchange {
        private final BiPredicate<String, Secret> passwords;
        private String user = "";

        /// @param passwords tells whether a user has this password
        Plain(BiPredicate<String, Secret> passwords) {
            this.passwords = passwords;
        }

        @Override
        public String user() {
            return user;
        }

        @Override
        public Result next(byte[] message) {
            String[] parts = ScramText.text(message).split("\0", -1);
            if (parts.length != 3) throw new Malformed("a PLAIN message has " + parts.length + " parts: expected 3");
            user = parts[1];
            if (parts[1].isEmpty() || parts[2].isEmpty()) {
                return new Result.Refused("Authentication failed: the username or the password is empty");
            }
            if (!parts[0].isEmpty() && !parts[0].equals(parts[1])) {
                return new Result.Refused(
                        "Authentication failed: the authorization id must be empty or name the user who logs in");
            }
            // Applications recognize a wrong password by this text.
            return passwords.test(user, new Secret(parts[2]))
                    ? new Result.Proved(new byte[0], new Principal("User", parts[1], false), Credential.LASTING)
                    : new Result.Refused("Authentication failed: Invalid username or password");
        }
    }

    /// OAUTHBEARER (RFC 7628). An invalid token first gets an error challenge in JSON, and the client's reply is then
    /// refused.
    final class ByToken implements Exchange {
        private static final String BAD = "{\"status\":\"invalid_token\"}";

        private final TokenCheck tokens;
        private String user = "";
        private String failureReason = "";

        ByToken(TokenCheck tokens) {
            this.tokens = tokens;
        }

        @Override
        public String user() {
            return user;
        }

        @Override
        public String trouble() {
            return failureReason;
        }

        @Override
        public Result next(byte[] message) {
            return next(message, token -> tokens.check(token, Bearer.extensions(message)));
        }

        @Override
        public Result nextAtOnce(byte[] message) {
            return next(message, tokens::checkAtOnce);
        }

        private Result next(byte[] message, Function<String, TokenCheck.Good> check) {
            if (!failureReason.isEmpty()) return new Result.Refused(failureReason);
            TokenCheck.Good good;
            try {
                good = check.apply(Bearer.token(message));
            } catch (LoginUndecided later) {
                throw later;
            } catch (Malformed bad) {
                if (bad instanceof TokenExpired expired) user = expired.user();
                failureReason = "Authentication failed: " + bad.getMessage();
                return new Result.Challenge(ScramText.utf8(BAD));
            }
            if (good == null) return null;
            String actsFor = Bearer.actsFor(message);
            if (!actsFor.isEmpty() && !actsFor.equals(good.user())) {
                return new Result.Refused(
                        "Authentication failed: the authorization id must be empty or name the user who logs in");
            }
            return new Result.Proved(
                    new byte[0], good.principal(), Credential.LASTING, good.lifetimeMs(), good.negotiated());
        }
    }

    /// GSSAPI (RFC 4752). The ticket that a client shows was made by a KDC for this node's key.
    final class ByTicket implements Exchange {
        private final Supplier<Kerberos.GssExchange> key;
        private final KerberosNames names;
        private Kerberos.GssExchange talk;

        ByTicket(Supplier<Kerberos.GssExchange> key, KerberosNames names) {
            this.key = key;
            this.names = names;
        }

        /// Never runs on an event loop, because the JDK reads the keytab file for each ticket.
        @Override
        public Result nextAtOnce(byte[] message) {
            return null;
        }

        @Override
        public Result next(byte[] message) {
            if (talk == null) talk = key.get();
            byte[] answer = talk.answer(message);
            if (!talk.isOver()) return new Result.Challenge(answer);
            String name = names.of(talk.peer());
            if (name == null) {
                return new Result.Refused("Authentication failed: no rule in sasl.kerberos.principal.to.local.rules"
                        + " matches " + talk.peer());
            }
            return new Result.Proved(answer, new Principal("User", name, false), Credential.LASTING);
        }
    }

    /// The source of SCRAM credentials.
    interface Users {
        /// @return a fake credential for an unknown user, so that clients cannot find out which users exist
        Scram of(ScramMechanism mechanism, String user);

        /// Returns the credential of a login that was checked against `proved`.
        Credential credential(ScramMechanism mechanism, String user, Scram proved);

        /// Returns an unpredictable nonce.
        String nonce();

        /// Returns a delegation token's credential (KIP-48), or null if the token cannot be used.
        TokenCredential ofToken(ScramMechanism mechanism, String id);
    }

    /// A valid delegation token.
    ///
    /// @param scram a credential whose password is the token's HMAC
    /// @param owner the user whom the token authenticates
    record TokenCredential(Scram scram, String owner, long lifetimeMs, Credential credential) {}

    /// SCRAM (RFC 5802). The password never comes here.
    final class ByScram implements Exchange {
        private final ScramMechanism mechanism;
        private final Users users;
        private String user = "";
        private Scram known;
        /// Null unless the client authenticates with a delegation token.
        private TokenCredential token;
        private String nonce;
        /// The client's GS2 header, and (in `before`) the first two messages, which the proof covers.
        private String header;
        private String before;

        ByScram(ScramMechanism mechanism, Users users) {
            this.mechanism = mechanism;
            this.users = users;
        }

        @Override
        public String user() {
            return user;
        }

        @Override
        public Result next(byte[] message) {
            String text = ScramText.text(message);
            return known == null ? first(text) : last(text);
        }

        private Result first(String text) {
            int second = text.indexOf(',', text.indexOf(',') + 1);
            if (second < 0 || !text.startsWith("n,")) {
                throw new Malformed("the SCRAM client requested channel binding, which is not supported");
            }
            String actsFor = text.substring(2, second);
            String bare = text.substring(second + 1);
            Map<String, String> parts = ScramText.read(bare);
            if (!bare.startsWith("n=")) throw new Malformed("the SCRAM message begins with an unknown attribute");
            user = ScramText.unescaped(ScramText.part(parts, "n"));
            if (!actsFor.isEmpty() && !actsFor.equals("a=" + ScramText.escaped(user))) {
                return new Result.Refused(
                        "Authentication failed: the authorization id must be empty or name the user who logs in");
            }
            if ("true".equalsIgnoreCase(parts.get("tokenauth"))) {
                token = users.ofToken(mechanism, user);
                if (token == null) return refused();
            }
            known = token == null ? users.of(mechanism, user) : token.scram();
            nonce = ScramText.part(parts, "r") + users.nonce();
            String answer = "r=" + nonce + ",s=" + ScramText.base64(known.salt()) + ",i=" + known.iterations();
            header = text.substring(0, second + 1);
            before = bare + "," + answer;
            return new Result.Challenge(ScramText.utf8(answer));
        }

        private Result last(String text) {
            Map<String, String> parts = ScramText.read(text);
            int proofAt = text.lastIndexOf(",p=");
            if (proofAt < 0) throw new Malformed("the SCRAM message does not end with a proof");
            // Older releases of librdkafka repeat the client's nonce, so only the end is compared. The proof covers all
            // of it.
            boolean isOurs = ScramText.part(parts, "r").endsWith(nonce)
                    && ScramText.part(parts, "c").equals(ScramText.base64(ScramText.utf8(header)));
            String all = before + "," + text.substring(0, proofAt);
            boolean isProved = mechanism.isProof(ScramText.bytes(parts, "p"), known.storedKey(), all);
            if (!isOurs || !isProved) return refused();
            String signature = "v=" + ScramText.base64(mechanism.signature(known.serverKey(), all));
            if (token != null) {
                return new Result.Proved(ScramText.utf8(signature), new Principal("User", token.owner(), true),
                        token.credential(), token.lifetimeMs(), Map.of());
            }
            return new Result.Proved(ScramText.utf8(signature), new Principal("User", user, false),
                    users.credential(mechanism, user, known));
        }

        private Result refused() {
            // Applications recognize a wrong password by this text.
            return new Result.Refused("Authentication failed during authentication due to invalid credentials with "
                    + "SASL mechanism " + mechanism.saslName());
        }
    }
}
