package moldau.client.engine.group;

import java.util.List;
import java.util.function.ToIntFunction;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The broker that coordinates one group or one transactional id: looked for once, and again when it is
/// no longer the right one. Callable from any thread.
public final class CoordinatorLink {
    public static final byte GROUP = 0;
    public static final byte TRANSACTION = 1;
    /// The markers of the transaction before are being written: they take no longer.
    private static final long CONCURRENT_MS = 20;

    private final Links links;
    private final byte type;
    private final String key;
    private final long blockMs;
    private final long backoffMs;
    private volatile Endpoint known;

    public CoordinatorLink(Links links, byte type, String key, long blockMs, long backoffMs) {
        this.links = links;
        this.type = type;
        this.key = key;
        this.blockMs = blockMs;
        this.backoffMs = backoffMs;
    }

    private String subject() {
        return (type == GROUP ? "group " : "transactional id ") + key;
    }

    /// Null if nobody has looked, or who was known is not the right one.
    public Endpoint known() {
        return known;
    }

    /// Blocks until it is known.
    private Endpoint find() {
        Endpoint now = known;
        if (now != null) return now;
        long deadlineMs = links.nowMs() + blockMs;
        var request = FindCoordinatorRequest.DEFAULT.withKeyType(type).withCoordinatorKeys(List.of(key));
        while (true) {
            var found = links.askAny(request, FindCoordinatorResponse.class).coordinators().getFirst();
            if (found.errorCode() == Errors.NONE) {
                now = new Endpoint(found.host(), found.port());
                known = now;
                return now;
            }
            if (!Errors.retriable(found.errorCode()) || links.nowMs() + backoffMs >= deadlineMs) {
                throw new Refused(found.errorCode(), subject(), found.errorMessage());
            }
            pause(backoffMs);
        }
    }

    /// Asks until there is an answer that stays. Blocks.
    ///
    /// @param error the code in an answer
    /// @throws Refused with what it says if that is an error
    public <A extends Response> A ask(Request request, short versionMax, Class<A> type, ToIntFunction<A> error) {
        long deadlineMs = links.nowMs() + blockMs;
        while (true) {
            short code;
            try {
                A response = type.cast(links.await(links.ask(find(), request, versionMax), deadlineMs));
                code = (short) error.applyAsInt(response);
                if (code == Errors.NONE) return response;
            } catch (Unreachable silent) {
                if (links.nowMs() + backoffMs >= deadlineMs) throw silent;
                code = Errors.NOT_COORDINATOR;
            }
            if (!passes(code) || links.nowMs() + backoffMs >= deadlineMs) throw new Refused(code, subject(), null);
            pause(code == Errors.CONCURRENT_TRANSACTIONS ? CONCURRENT_MS : backoffMs);
        }
    }

    /// How long to wait before asking again after that; -1 if it is for good. Does not block: if the
    /// coordinator is another, it is looked for meanwhile.
    public long againMs(Throwable why) {
        short code = why instanceof Refused refused ? refused.code()
                : why instanceof Unreachable ? Errors.NOT_COORDINATOR : Errors.UNKNOWN_SERVER_ERROR;
        if (!passes(code)) return -1;
        if (known == null) Thread.ofVirtual().start(this::look);
        return code == Errors.CONCURRENT_TRANSACTIONS ? CONCURRENT_MS : backoffMs;
    }

    private void look() {
        try {
            find();
        } catch (Refused | Unreachable later) {
            // Whoever sends next asks again, until its records are too old.
            known = null;
        }
    }

    /// Whether it is worth asking again. Forgets who coordinates if that was not the right one.
    private boolean passes(short code) {
        if (code == Errors.NOT_COORDINATOR || code == Errors.COORDINATOR_NOT_AVAILABLE) known = null;
        return Errors.retriable(code);
    }

    private static void pause(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            throw Unreachable.interrupted();
        }
    }
}
