package moldau.broker.api;

import java.util.Map;
import java.util.function.Function;
import moldau.base.Loop;
import moldau.base.settings.Settings;
import moldau.broker.config.OidcSettings;
import moldau.broker.config.TokenSettings;
import moldau.broker.connection.Principal;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.controller.ControllerChannel;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TokenRules;
import moldau.state.cluster.Tokens;
import moldau.wire.Errors;
import moldau.wire.message.Api;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeDelegationTokenResponse;
import moldau.wire.message.ExpireDelegationTokenResponse;
import moldau.wire.message.RenewDelegationTokenResponse;

/// Handles delegation token requests (KIP-48). The client must be authenticated, and not by a delegation token, so that
/// one token cannot create others (T26). With single sign-on, a bearer token cannot create any either, because access
/// must end when it expires.
final class DelegationTokens {
    private final TokenRules rules;
    private final boolean isSingleSignOn;
    private final Forwarded forwarded;
    private final Function<Loop, ClusterImage> images;

    /// @param images returns the current metadata of an event loop
    DelegationTokens(Settings settings, ControllerChannel controller, Function<Loop, ClusterImage> images) {
        this.rules = TokenSettings.of(settings);
        this.isSingleSignOn = OidcSettings.isOn(settings);
        this.forwarded = new Forwarded(controller);
        this.images = images;
    }

    void into(Map<Api, Handler> table) {
        short no = Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
        table.put(Api.CREATE_DELEGATION_TOKEN, (request, responder) -> forward(request, responder,
                CreateDelegationTokenResponse.DEFAULT.withErrorCode(no)::write));
        table.put(Api.RENEW_DELEGATION_TOKEN, (request, responder) -> forward(request, responder,
                RenewDelegationTokenResponse.DEFAULT.withErrorCode(no)::write));
        table.put(Api.EXPIRE_DELEGATION_TOKEN, (request, responder) -> forward(request, responder,
                ExpireDelegationTokenResponse.DEFAULT.withErrorCode(no)::write));
        table.put(Api.DESCRIBE_DELEGATION_TOKEN, this::describe);
    }

    private void forward(Request request, Responder responder, Responder.Body refusal) {
        boolean outlivesBearer = isSingleSignOn && request.api() == Api.CREATE_DELEGATION_TOKEN
                && request.principal().claimed() != null;
        if (allowsTokenRequests(request.principal()) && !outlivesBearer) forwarded.handle(request, responder);
        else responder.send(refusal);
    }

    private static boolean allowsTokenRequests(Principal who) {
        return !who.isSame(Principal.ANONYMOUS) && !who.byToken();
    }

    private void describe(Request request, Responder responder) {
        var body = Bodies.read(request, DescribeDelegationTokenRequest::read);
        Principal who = request.principal();
        responder.send((allowsTokenRequests(who)
                ? new Tokens(images.apply(request.loop()), rules, 0).describe(body, who.toString())
                : DescribeDelegationTokenResponse.DEFAULT
                        .withErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED))::write);
    }
}
