package moldau.broker.security;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Clock;
import moldau.base.Random;
import moldau.base.settings.Secret;
import moldau.broker.connection.Credential;
import moldau.broker.connection.Credential.Standing;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.DelegationToken;
import moldau.state.cluster.Scram;
import moldau.state.cluster.Scrams;
import moldau.state.cluster.TokenRules;
import moldau.state.cluster.Tokens;
import moldau.wire.ScramMechanism;
import moldau.wire.sasl.ScramText;

/// The users whose credentials are in the metadata (KIP-554). On any loop.
final class ScramUsers implements Exchange.Users {
    private static final int SALT_BYTES = 26;

    private static final int TOKENS_MAX = 10_000;

    private final Random random;
    private final Clock clock;
    private final TokenRules tokens;
    private final Map<Scram.Key, Scram> ofTokens = new ConcurrentHashMap<>();
    /// The key from which fake credentials are derived, so that an unknown user always gets the same salt.
    private final byte[] secret;
    private volatile ClusterImage image = ClusterImage.EMPTY;
    /// Null unless this node logs in to other brokers by SCRAM.
    private volatile String ownUser;
    private volatile Credential ownCredential = Credential.LASTING;

    record Password(ScramMechanism mechanism, String user, Secret secret) {}

    /// @param tokens the settings for delegation tokens
    ScramUsers(Random random, Clock clock, TokenRules tokens) {
        this.random = random;
        this.clock = clock;
        this.tokens = tokens;
        this.secret = ScramText.utf8(nonce());
    }

    /// Applies new metadata.
    void image(ClusterImage image) {
        this.image = image;
    }

    /// Whether the user has a password of any mechanism.
    boolean has(String user) {
        return Scrams.hasUser(image, user);
    }

    @Override
    public Scram of(ScramMechanism mechanism, String user) {
        Scram known = image.scrams().get(new Scram.Key(mechanism.code(), user));
        return known != null ? known : decoyCredential(mechanism, user);
    }

    @Override
    public Credential credential(ScramMechanism mechanism, String user, Scram proved) {
        var key = new Scram.Key(mechanism.code(), user);
        return new Credential() {
            @Override
            public Standing standing() {
                Scram stored = image.scrams().get(key);
                return stored == null ? Standing.GONE : stored.equals(proved) ? Standing.VALID : Standing.REPLACED;
            }

            /// Where each node has its own user, all their passwords may be replaced at once. That lasts only until
            /// this node restarts, as it must for its own.
            @Override
            public boolean mayBeOfNode() {
                return user.equals(ownUser) || ownCredential.standing() != Standing.VALID;
            }
        };
    }

    /// As [Authentications#ownPassword].
    void ownPassword(Password own) {
        ownUser = own.user;
        // A callback handler may supply the password.
        if (!own.secret.reveal().isEmpty()) ownCredential = heldPassword(own.mechanism, own.user, own.secret);
    }

    /// With the password at hand, a new salt can be told from a new password. That takes one hashing for each change.
    Credential heldPassword(ScramMechanism mechanism, String user, Secret password) {
        var key = new Scram.Key(mechanism.code(), user);
        return new Credential() {
            private Scram compared;
            private boolean isRight;

            @Override
            public synchronized Standing standing() {
                Scram stored = image.scrams().get(key);
                if (!Objects.equals(stored, compared)) {
                    compared = stored;
                    isRight = stored != null
                            && mechanism.isPassword(password, stored.salt(), stored.iterations(), stored.storedKey());
                }
                return isRight ? Standing.VALID : Standing.GONE;
            }
        };
    }

    /// A credential for an unknown user, so that nobody can tell which users there are.
    Scram decoyCredential(ScramMechanism mechanism, String user) {
        byte[] salt = Arrays.copyOf(mechanism.signature(secret, "salt of " + user), SALT_BYTES);
        // Nobody has the password behind a key like this.
        byte[] key = mechanism.signature(secret, "key of " + user);
        return new Scram(salt, key, key, ScramMechanism.ITERATIONS_MIN);
    }

    /// Caches each token's credential, because password hashing is slow by design.
    @Override
    public Exchange.TokenCredential ofToken(ScramMechanism mechanism, String id) {
        DelegationToken token = tokens.areOff() ? null : image.tokens().get(id);
        long leftMs = token == null ? 0 : token.expirationMs() - clock.wallMs();
        if (leftMs <= 0) return null;
        if (ofTokens.size() >= TOKENS_MAX) ofTokens.clear();
        Scram scram = ofTokens.computeIfAbsent(new Scram.Key(mechanism.code(), id), _ -> {
            byte[] salt = Arrays.copyOf(mechanism.signature(secret, "salt of token " + id), SALT_BYTES);
            byte[] salted = mechanism.salted(
                    ScramText.base64(tokens.hmac(id)), salt, ScramMechanism.ITERATIONS_MIN);
            return new Scram(salt, mechanism.storedKey(salted), mechanism.serverKey(salted),
                    ScramMechanism.ITERATIONS_MIN);
        });
        return new Exchange.TokenCredential(scram, Tokens.name(token.owner()), leftMs, () -> standing(id));
    }

    private Standing standing(String tokenId) {
        return image.tokens().get(tokenId) instanceof DelegationToken token && token.expirationMs() > clock.wallMs()
                ? Standing.VALID : Standing.GONE;
    }

    @Override
    public String nonce() {
        return Long.toUnsignedString(random.bits(), 36) + Long.toUnsignedString(random.bits(), 36)
                + Long.toUnsignedString(random.bits(), 36);
    }
}
