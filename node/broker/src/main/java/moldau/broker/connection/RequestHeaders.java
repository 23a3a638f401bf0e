package moldau.broker.connection;

import java.nio.ByteBuffer;
import java.util.Objects;
import moldau.base.fault.Malformed;
import moldau.wire.WireReader;
import moldau.wire.conversation.NodePassTag;
import moldau.wire.message.Api;

/// Reads request headers, versions 1 and 2.
///
/// ```
/// int16 api key | int16 api version | int32 correlation id | int16 n, n bytes client id | v2: tags
/// ```
///
/// What is not known, or not offered on this listener, or not in this version, closes the connection
/// without a word (behaviour 3), except ApiVersions: a client that is newer than we are must learn so
/// in words it can read (behaviour 4, KIP-511).
final class RequestHeaders {
    private RequestHeaders() {}

    static Request read(ClientConnection from, ByteBuffer frame, long nowNanos) {
        var in = new WireReader(frame).forStoring();
        short key = in.int16();
        short version = in.int16();
        int correlationId = in.int32();
        if (!Api.isKnown(key)) throw new Malformed("unknown api key " + key);
        Api api = Api.of(key);
        BoundListener listener = from.listener();
        boolean offered = listener.controller() ? api.onController() : api.onBroker();
        if (!offered) throw new Malformed(api + " is not offered on listener " + listener.name());
        boolean known = api.supports(version);
        boolean isRefused = !known && api != Api.API_VERSIONS;
        boolean isOutdated = version >= 0 && version < api.versionMin();
        if (isRefused && !isOutdated) throw new Malformed(api + " version " + version + " is not supported");
        String clientId = Objects.requireNonNullElse(in.stringOrNull(false), "");
        if (isRefused) {
            from.first().watcher().outdated(new Request(from, api, version, correlationId, clientId, frame, nowNanos));
            throw new Malformed(api + " version " + version + " is not supported: client " + clientId + " is too old");
        }
        String pass = null;
        if (known && api.isFlexible(version)) {
            if (api == Api.API_VERSIONS) pass = NodePassTag.read(in);
            else in.skipTags();
        }
        frame.position(in.position());
        var request = new Request(from, api, version, correlationId, clientId, frame, nowNanos);
        request.nodePass(pass);
        return request;
    }
}
