package moldau.wire.sasl;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.base.fault.Malformed;
import moldau.base.fault.WebFault;

/// Lets connections log in with the current token while the next one is fetched. An identity provider that hangs would
/// otherwise hold up every new connection, including those for heartbeats and replication.
public final class BackgroundRenewal implements Bearer.Supplier {
    /// A token with less time left might expire before the broker checks it, so connections wait for the next one.
    private static final long LEFT_MS_MIN = 5_000;

    /// @param message the first message of a login with this token
    /// @param staleAtMs from when the next token is due
    public record Token(byte[] message, long staleAtMs, long expiresAtMs) {}

    /// Where the tokens come from.
    public interface Source {
        /// Returns the current token, after trying to renew it if that is due. Blocks.
        Token fetch();

        /// The clock by which its tokens' times are given.
        long nowMs();
    }

    /// Marks a login callback handler that is never called in the background, but only when a connection needs a token.
    public interface Exempt {}

    private final Source source;
    private final Executor background;
    private final AtomicBoolean isRenewing = new AtomicBoolean();
    private volatile Token current;

    public BackgroundRenewal(Source source, Executor background) {
        this.source = source;
        this.background = background;
    }

    @Override
    public byte[] firstMessage() {
        Token token = current;
        long nowMs = source.nowMs();
        if (token == null || nowMs + LEFT_MS_MIN >= token.expiresAtMs) return fetch().message.clone();
        if (nowMs >= token.staleAtMs && !isRenewing.getAndSet(true)) background.execute(this::renew);
        return token.message.clone();
    }

    private synchronized Token fetch() {
        current = source.fetch();
        return current;
    }

    private void renew() {
        try {
            fetch();
        } catch (Malformed | WebFault _) {
            // The token has expired meanwhile, so the next connection asks again and reports the failure.
        } finally {
            isRenewing.set(false);
        }
    }
}
