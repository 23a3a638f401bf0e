package moldau.wire.sasl;

import java.nio.ByteBuffer;
import java.util.function.Supplier;
import moldau.base.Network.Connection;
import moldau.base.Work;
import moldau.base.fault.Malformed;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.conversation.Correspondence;
import moldau.wire.conversation.FrameReader;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsRequest;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.SaslAuthenticateRequest;
import moldau.wire.message.SaslAuthenticateResponse;
import moldau.wire.message.SaslHandshakeRequest;
import moldau.wire.message.SaslHandshakeResponse;

/// Authenticates one outgoing connection with SASL, and then forwards all its events to the connection's owner.
///
/// ```text
///   open ──SaslHandshake──► mechanism agreed ──SaslAuthenticate, as often as needed──► in
///    ▲                                                                                │
///    └────────────────────────── re-authentication (KIP-368) ◄────────────────────────┘
/// ```
final class SaslClientLogin implements Connection.Events {
    private static final int HANDSHAKE_VERSION = 1;
    /// This version reports the lifetime of a session. Apache Kafka 2.1 lacks it.
    private static final int AUTHENTICATE_VERSION_MAX = 1;
    private static final int FRAME_BYTES_MAX = 512 << 10;

    private final String mechanism;
    private final Object lane;
    private final Supplier<Exchange> exchanges;
    private final Work work;
    private final Connection.Events events;
    private final Correspondence correspondence = new Correspondence("", 1);
    private Exchange exchange;
    private Connection connection;
    private FrameReader frames;
    /// -1 until ApiVersions has answered, which precedes the first handshake.
    private int authenticateVersion = -1;
    private boolean isIn;
    private boolean over;

    /// @param lane exchanges with the same lane run one after the other; null for no such order
    /// @param exchanges supplies a new exchange for each authentication
    /// @param events the callbacks of the connection's owner
    SaslClientLogin(String mechanism, Object lane, Supplier<Exchange> exchanges, Work work, Connection.Events events) {
        this.mechanism = mechanism;
        this.lane = lane;
        this.exchanges = exchanges;
        this.exchange = exchanges.get();
        this.work = work;
        this.events = events;
    }

    @Override
    public void onOpen(Connection it) {
        connection = it;
        frames = new FrameReader(it.loop().buffers(), FRAME_BYTES_MAX, new FrameReader.Sink() {
            @Override
            public boolean frame(ByteBuffer frame) {
                answered(correspondence.answer(frame).response());
                return true;
            }

            @Override
            public void borrowEnds() {}
        });
        if (authenticateVersion < 0) sendRequest(Api.API_VERSIONS, 0, ApiVersionsRequest.DEFAULT);
        else shakeHands();
    }

    private void shakeHands() {
        sendRequest(Api.SASL_HANDSHAKE, HANDSHAKE_VERSION, new SaslHandshakeRequest(mechanism));
    }

    private void again() {
        assert isIn : "an authentication is in progress";
        isIn = false;
        exchange = exchanges.get();
        onOpen(connection);
    }

    private void sendRequest(Api api, int version, Request request) {
        var out = new WireWriter().begin();
        correspondence.ask(out, api, version, request);
        connection.send(ByteBuffer.wrap(out.toBytes()));
    }

    private void answered(Response response) {
        switch (response) {
            case ApiVersionsResponse offer -> {
                authenticateVersion = offer.apiKeys().stream().anyMatch(each -> each.maxVersion() == 0
                        && each.apiKey() == Api.SASL_AUTHENTICATE.key()) ? 0 : AUTHENTICATE_VERSION_MAX;
                shakeHands();
            }
            case SaslHandshakeResponse chosen when chosen.errorCode() == Errors.NONE -> respondToChallenge(new byte[0]);
            case SaslHandshakeResponse refused -> denied(refused.errorCode() == Errors.UNSUPPORTED_SASL_MECHANISM
                    ? "it does not support the SASL mechanism " + mechanism + "; it supports "
                            + String.join(", ", refused.mechanisms())
                    : "it does not use SASL authentication, but security.protocol requires it");
            case SaslAuthenticateResponse next when next.errorCode() == Errors.NONE -> {
                if (next.sessionLifetimeMs() > 0) events.onSessionLimit(next.sessionLifetimeMs(), this::again);
                respondToChallenge(next.authBytes());
            }
            case SaslAuthenticateResponse refused -> denied(refused.errorMessage() == null
                    ? Errors.message(refused.errorCode()) : refused.errorMessage());
            default -> throw new Malformed("an unexpected response during authentication");
        }
    }

    /// Computes the next SASL message on a worker thread, because password hashing is slow by design. Logins that
    /// contact a KDC run one at a time, so that an unresponsive KDC cannot occupy every worker.
    private void respondToChallenge(byte[] challenge) {
        byte[][] answer = new byte[1][];
        work.run(lane, () -> answer[0] = exchange.answer(challenge), connection.loop(), failure -> {
            if (over) return;
            if (failure != null) denied(failure.getMessage());
            else if (answer[0] == null) letIn();
            else sendRequest(Api.SASL_AUTHENTICATE, authenticateVersion, new SaslAuthenticateRequest(answer[0]));
        });
    }

    private void letIn() {
        isIn = true;
        frames.close();
        events.onOpen(connection);
    }

    private void denied(String why) {
        if (over) return;
        over = true;
        frames.close();
        connection.close();
        connection.loop().atTurnEnd(() -> events.onClosed(new Denied(connection, why), Connection.Reason.DENIED));
    }

    @Override
    public ByteBuffer readInto(Connection it) {
        return isIn ? events.readInto(it) : frames.readInto();
    }

    @Override
    public void onBytes(Connection it, ByteBuffer borrowed) {
        if (isIn) {
            events.onBytes(it, borrowed);
            return;
        }
        if (over) return;
        try {
            frames.bytes(borrowed);
            if (!over && !frames.makeRoom()) throw new Malformed("no memory left for a response");
        } catch (Malformed malformed) {
            denied("its response during authentication cannot be parsed: " + malformed.getMessage());
        }
    }

    @Override
    public void onSent(Connection it) {
        if (isIn) events.onSent(it);
    }

    @Override
    public void onClosed(Connection it, Connection.Reason reason) {
        if (!isIn && frames != null) frames.close();
        if (over) return;
        over = true;
        events.onClosed(it, reason);
    }
}
