package moldau.broker.controller;

import java.nio.ByteBuffer;
import java.util.Objects;
import moldau.base.Addresses;
import moldau.base.fault.Malformed;
import moldau.broker.connection.Asker;
import moldau.broker.connection.Principal;
import moldau.state.access.UserGroups;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.EnvelopeRequest;
import moldau.wire.message.Request;
import moldau.wire.message.RequestHeader;
import moldau.wire.message.Response;
import moldau.wire.message.ResponseHeader;

/// What a client asked, as a broker passes it on to the controller (KIP-590): the whole request with
/// its header, who asked, and from where.
///
/// ```text
///   requestData       header, body        as the client sent it, without its size
///   requestPrincipal  see Principal
///   groups            of the client's bearer token, in tagged fields that Apache Kafka skips
///   responseData      header, body
/// ```
public final class Envelopes {
    private static final int CORRELATION = 0;
    /// Where a machine is said to be that has a name only, as pretended ones have.
    private static final byte[] LOOPBACK = {127, 0, 0, 1};

    private Envelopes() {}

    /// @param version of the question: the one the client spoke
    public static EnvelopeRequest seal(Asker asker, Request question, int version) {
        Api api = question.api();
        var out = new WireWriter().begin();
        new RequestHeader(api.key(), (short) version, CORRELATION, asker.clientId())
                .write(out, api.requestHeaderVersion(version));
        question.write(out, version);
        ByteBuffer data = ByteBuffer.wrap(out.toBytes());
        byte[] address = Addresses.bytes(asker.host());
        UserGroups groups = Objects.requireNonNullElse(asker.principal().claimed(), UserGroups.NONE);
        return EnvelopeRequest.DEFAULT
                .withRequestData(data)
                .withRequestPrincipal(asker.principal().toBytes())
                .withClientHostAddress(address == null ? LOOPBACK.clone() : address)
                .withGroups(groups.names().stream().sorted().toList())
                .withGroupsUnknown(!groups.areKnown());
    }

    /// Returns the principal of an envelope with the groups that came beside it.
    public static Principal withGroups(Principal principal, EnvelopeRequest envelope) {
        if (envelope.groupsUnknown()) return principal.withClaimed(UserGroups.UNKNOWN);
        return envelope.groups().isEmpty() ? principal : principal.withClaimed(UserGroups.of(envelope.groups()));
    }

    /// @throws Malformed if it is not the answer to such a question
    static Response open(ByteBuffer responseData, Api api, int version) {
        if (responseData == null) throw new Malformed("the forwarded request's envelope is empty");
        var in = new WireReader(responseData);
        int id = ResponseHeader.read(in, api.responseHeaderVersion(version)).correlationId();
        if (id != CORRELATION) throw new Malformed("the envelope contains the response to a different request");
        return api.readResponse(in, version);
    }
}
