package moldau.broker.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.base.Printable;
import moldau.base.audit.Actor;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;
import moldau.base.fault.Malformed;
import moldau.broker.audit.Actors;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.ListenerAuthentication;
import moldau.broker.connection.Principal;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.plugin.LoginUndecided;
import moldau.wire.Errors;
import moldau.wire.WireReader;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.SaslAuthenticateRequest;
import moldau.wire.message.SaslAuthenticateResponse;
import moldau.wire.message.SaslHandshakeRequest;
import moldau.wire.message.SaslHandshakeResponse;
import moldau.wire.sasl.Credentials;

/// One client that logs in by SASL (KIP-43, KIP-152).
///
/// ```text
///   nothing said ──SaslHandshake──► mechanism chosen ──SaslAuthenticate, one or two──► let in
///        `── anything else, a mechanism that is not offered, a wrong proof: turned away
/// ```
///
/// After version 0 of SaslHandshake, the client sends its SASL tokens without request headers.
final class SaslLogin implements ListenerAuthentication.Login {
    private static final long CENTURY_MS = TimeUnit.DAYS.toMillis(36_500);
    private static final String NO_MECHANISM = "SASL";
    static final String NAMELESS =
            "the principal.builder.class plug-in could not build a principal for this connection";

    private final ClientConnection client;
    private final Map<String, ListenerMechanisms.Offer> mechanisms;
    private final Terms terms;
    private final BiFunction<String, Exchange.Result.Proved, Principal> naming;
    private String mechanism = NO_MECHANISM;
    private Exchange exchange;
    private boolean isBare;
    /// Whether a login thread is checking the client's message.
    private boolean isChecking;
    /// Who began the latest attempt; null once its outcome is in the audit log.
    private Actor attempt;

    /// @param delayMs how long the response to a failed authentication is delayed
    /// @param lifetimesMs the session lifetime for each mechanism, or 0 for no limit
    record Terms(int delayMs, Map<String, Long> lifetimesMs, Audit audit) {}

    /// @param mechanisms the enabled mechanisms, by name
    /// @param naming builds the connection's principal from the mechanism and its result, or throws [Malformed]
    SaslLogin(
            ClientConnection client, Map<String, ListenerMechanisms.Offer> mechanisms, Terms terms,
            BiFunction<String, Exchange.Result.Proved, Principal> naming) {
        this.naming = naming;
        this.client = client;
        this.mechanisms = mechanisms;
        this.terms = terms;
    }

    @Override
    public void handle(Request request, Responder responder) {
        var body = new WireReader(request.body());
        if (request.api() == Api.SASL_HANDSHAKE && exchange == null) {
            SaslHandshakeRequest asked = SaslHandshakeRequest.read(body, request.version());
            choose(asked, request, responder);
        } else if (request.api() == Api.SASL_AUTHENTICATE && exchange != null) {
            SaslAuthenticateRequest asked = SaslAuthenticateRequest.read(body, request.version());
            // Until it is answered, no other request of the connection is handled.
            check(asked.authBytes(), said -> answer(said, responder));
        } else if (request.api() == Api.API_VERSIONS) {
            client.turnAway(responder,
                    ApiVersionsResponse.DEFAULT.withErrorCode(Errors.ILLEGAL_SASL_STATE)::write, terms.delayMs(),
                    "the client sent ApiVersions between SaslHandshake and SaslAuthenticate");
        } else {
            String why = "the client sent a " + request.api().apiName() + " request before authenticating";
            attempt = Actors.of(request);
            failed(why);
            responder.close(why);
        }
    }

    @Override
    public boolean awaitsSaslToken() {
        return exchange != null;
    }

    private void choose(SaslHandshakeRequest asked, Request request, Responder responder) {
        List<String> offered = new ArrayList<>(mechanisms.keySet());
        ListenerMechanisms.Offer chosen = mechanisms.get(asked.mechanism());
        attempt = Actors.of(request);
        mechanism = chosen == null ? NO_MECHANISM : asked.mechanism();
        if (chosen == null) {
            failed("the client requested a mechanism that is not enabled");
            client.turnAway(responder,
                    new SaslHandshakeResponse(Errors.UNSUPPORTED_SASL_MECHANISM, offered)::write, terms.delayMs(),
                    "the client requested the SASL mechanism " + Printable.escape(asked.mechanism()) + ", which is not"
                    + " enabled on this listener");
        } else if (request.version() == 0 && client.isIn()) {
            client.turnAway(responder, new SaslHandshakeResponse(Errors.UNSUPPORTED_VERSION, offered)::write,
                    terms.delayMs(), "the client tried to re-authenticate with SaslHandshake version 0, which does not"
                            + " support that");
        } else {
            exchange = chosen.exchanges().get();
            isBare = request.version() == 0;
            if (isBare && mechanism.equals(Credentials.GSSAPI)) {
                client.turnAway(responder, new SaslHandshakeResponse(Errors.UNSUPPORTED_VERSION, offered)::write,
                        terms.delayMs(), "the client requested " + asked.mechanism() + " with SaslHandshake version 0,"
                                + " which is not supported for this mechanism");
                return;
            }
            responder.send(new SaslHandshakeResponse(Errors.NONE, offered)::write);
        }
    }

    @Override
    public boolean awaitsBareProof() {
        return isBare;
    }

    @Override
    public void handleBare(byte[] proof) {
        if (isChecking) hangUp("the client sent more before its credentials were checked");
        else check(proof, this::answerBare);
    }

    private void answerBare(Exchange.Result said) {
        switch (said) {
            case Exchange.Result.Challenge(byte[] bytes) -> client.sendBare(challenge(bytes));
            case Exchange.Result.Proved proved -> {
                exchange = null;
                isBare = false;
                ended(proved.principal().toString(), Outcome.SUCCESS);
                client.letIn(proved.principal(), proved.credential(), lifetimeMs(proved));
                client.sendBare(proved.bytes());
            }
            case Exchange.Result.Refused(String why) -> hangUp(why);
            case Exchange.Result.Undecided(String why) -> hangUp(why);
        }
    }

    private void check(byte[] proof, Consumer<Exchange.Result> then) {
        ListenerMechanisms.Offer offer = mechanisms.get(mechanism);
        Exchange asked = exchange;
        Exchange.Result atOnce = offer.isPlugin() ? null : outcome(() -> asked.nextAtOnce(proof));
        if (atOnce != null) {
            then.accept(atOnce);
            return;
        }
        isChecking = true;
        offer.threads().run(client, proof.length, () -> outcome(() -> asked.next(proof)), said -> {
            if (!isChecking) return;
            isChecking = false;
            then.accept(said);
        });
    }

    /// The principal is built on the thread that has checked the proof, because a plug-in's handler may leave something
    /// there for its principal builder.
    private Exchange.Result outcome(Supplier<Exchange.Result> step) {
        try {
            Exchange.Result said = step.get();
            if (!(said instanceof Exchange.Result.Proved proved)) return said;
            return new Exchange.Result.Proved(proved.bytes(), naming.apply(mechanism, proved), proved.credential(),
                    proved.lifetimeMs(), Map.of());
        } catch (LoginUndecided later) {
            return new Exchange.Result.Undecided(later.getMessage());
        } catch (Malformed nonsense) {
            return new Exchange.Result.Refused("Authentication failed: " + nonsense.getMessage());
        }
    }

    private void answer(Exchange.Result said, Responder responder) {
        switch (said) {
            case Exchange.Result.Challenge(byte[] bytes) ->
                    responder.send(SaslAuthenticateResponse.DEFAULT.withAuthBytes(challenge(bytes))::write);
            case Exchange.Result.Proved proved -> letIn(proved, responder);
            case Exchange.Result.Refused(String why) -> refuse(responder, why);
            case Exchange.Result.Undecided(String why) -> hangUp(why);
        }
    }

    private void letIn(Exchange.Result.Proved proved, Responder responder) {
        exchange = null;
        if (client.isIn() && !client.principal().isSame(proved.principal())) {
            refuse(responder, "This connection belongs to " + client.principal() + ", and cannot re-authenticate as "
                    + proved.principal() + ". Open a new connection.");
            return;
        }
        long lifetimeMs = lifetimeMs(proved);
        ended(proved.principal().toString(), Outcome.SUCCESS);
        client.letIn(proved.principal(), proved.credential(), lifetimeMs);
        responder.send(SaslAuthenticateResponse.DEFAULT.withAuthBytes(proved.bytes())
                .withSessionLifetimeMs(lifetimeMs)::write);
    }

    /// Returns 0 for a session that never ends. Clients could not add a time beyond a century to their clocks.
    private long lifetimeMs(Exchange.Result.Proved proved) {
        long limitMs = terms.lifetimesMs().get(mechanism);
        long ms = proved.lifetimeMs() == 0 || limitMs == 0
                ? Math.max(proved.lifetimeMs(), limitMs)
                : Math.min(proved.lifetimeMs(), limitMs);
        return ms > CENTURY_MS ? 0 : ms;
    }

    /// A client that is told of a bad token may hang up before it is refused, so the failure is recorded now.
    private byte[] challenge(byte[] bytes) {
        if (!exchange.trouble().isEmpty()) failed(exchange.trouble());
        return bytes;
    }

    private void failed(String why) {
        ended(exchange == null || exchange.user().isEmpty() ? "" : "User:" + exchange.user(), Outcome.denied(why));
    }

    private void ended(String principal, Outcome outcome) {
        if (attempt == null) return;
        terms.audit().record(AuditEntry.login(attempt.withPrincipal(principal), mechanism, outcome));
        attempt = null;
    }

    private void hangUp(String why) {
        isChecking = false;
        failed(why);
        client.turnAway(terms.delayMs(), why);
    }

    private void refuse(Responder responder, String why) {
        failed(why);
        client.turnAway(responder, SaslAuthenticateResponse.DEFAULT
                .withErrorCode(Errors.SASL_AUTHENTICATION_FAILED).withErrorMessage(why)::write, terms.delayMs(), why);
    }
}
