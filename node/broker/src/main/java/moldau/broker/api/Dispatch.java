package moldau.broker.api;

import java.util.Map;
import moldau.base.fault.Malformed;
import moldau.broker.connection.Apis;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.partition.Shard;
import moldau.wire.message.Api;

/// Hands requests to their handlers. What a client sends wrong closes its connection; so does a bug
/// of ours, which is reported: answering as if nothing had happened would hide it.
public final class Dispatch implements Apis {

    private final Handler[] handlers = new Handler[Byte.MAX_VALUE + 1];
    private final Shard shard;

    /// @param shard of the loop these requests come in on; null on the controller's
    public Dispatch(Map<Api, Handler> handlers, Shard shard) {
        handlers.forEach((api, handler) -> this.handlers[api.key()] = handler);
        this.shard = shard;
    }

    @Override
    public void handle(Request request, Responder responder) {
        Handler handler = handlers[request.api().key()];
        if (handler == null) {
            throw new Malformed(request.api().apiName() + " is not offered on listener "
                    + request.listener().name());
        }
        try {
            handler.handle(request, responder);
        } catch (Malformed malformed) {
            throw new Malformed(request.api().apiName() + " v" + request.version() + ": "
                    + malformed.getMessage());
        } catch (RuntimeException | Error bug) {
            request.failed(bug);
        }
    }

    @Override
    public void borrowEnds() {
        if (shard != null) shard.writeGathered();
    }
}
