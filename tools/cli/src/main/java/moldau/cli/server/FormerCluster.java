package moldau.cli.server;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.Malformed;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.RequestHeader;

/// Keeps a first node that has lost its data, or is started in another working directory, from founding a second
/// cluster at the address of its own. Nothing on this machine tells of that cluster, but its other nodes keep calling.
/// So the command listens for a moment where the node's controller is about to.
final class FormerCluster {
    /// Nodes try to reach a missing one several times in this span.
    private static final int LISTEN_MS = 1_500;
    private static final int REQUEST_BYTES_MAX = 1 << 16;

    /// What a call says about its sender.
    private enum Caller {
        /// A health check, a tool, or a node that starts together with this one.
        HARMLESS,
        /// It begins with TLS or SASL, and says no more to a stranger.
        UNKNOWN,
        /// A node that has been part of a cluster.
        MEMBER
    }

    private final boolean isStrict;
    private final CompletableFuture<String> memberAddress = new CompletableFuture<>();

    private FormerCluster(boolean isStrict) {
        this.isStrict = isStrict;
    }

    /// For a node that a command creates. No new node can know its address yet.
    ///
    /// @param options what the command needs besides `--join`, with a leading space
    /// @throws Failure if a node calls
    static void expectNone(String host, int controllerPort, String options) {
        String caller = new FormerCluster(true).listen(host, controllerPort);
        if (caller == null) return;
        throw found(caller, host, controllerPort)
                .hint("if the data is elsewhere", "mount the disk, or use the working directory of the first start")
                .hint("if the data is lost", "moldau server start" + options + " --listen " + host
                        + " --join HOST:PORT, with the address of a running node")
                .hint("to start a new cluster", "stop the other nodes, or choose another --port");
    }

    /// For a node with a file, which is about to be formatted as the only voter.
    ///
    /// @param isStrict whether a caller that reveals nothing counts as a member
    /// @throws Failure if a member calls
    static void expectNone(Endpoint controller, boolean isStrict) {
        String caller = new FormerCluster(isStrict).listen(controller.host(), controller.port());
        if (caller == null) return;
        throw found(caller, controller.host(), controller.port())
                .hint("if the data is elsewhere", "mount the disk, or set log.dirs")
                .hint("if other controllers run", "name them in controller.quorum.bootstrap.servers, and run"
                        + " kafka-storage.sh format --no-initial-controllers with that cluster's id")
                .hint("to start a new cluster", "stop the other nodes, or run kafka-storage.sh format");
    }

    private static Failure found(String caller, String host, int port) {
        return Failure.of(Exit.FAILED, "M-2036 DATA_GONE", "this node has no data here, and a node at " + caller
                + " is looking for a controller at " + Place.shown(host) + ":" + port
                + ", so a cluster already has this address");
    }

    /// @param host empty for all addresses
    /// @return null if no member calls
    private String listen(String host, int port) {
        try {
            Thread accepting;
            try (var listener = new ServerSocket()) {
                listener.bind(host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port));
                accepting = Thread.ofPlatform().daemon().start(() -> acceptAll(listener));
                memberAddress.completeOnTimeout(null, LISTEN_MS, TimeUnit.MILLISECONDS).join();
            }
            // The port is free only when nobody waits on it.
            accepting.join();
            return memberAddress.join();
        } catch (IOException _) {
            // The node will meet the same fault when it listens there, and explains it.
            return null;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private void acceptAll(ServerSocket listener) {
        try {
            while (true) {
                Socket call = listener.accept();
                Thread.startVirtualThread(() -> hear(call));
            }
        } catch (IOException _) {
            // The time is over.
        }
    }

    private void hear(Socket call) {
        try (call) {
            call.setSoTimeout(LISTEN_MS);
            Caller caller = identify(call);
            if (caller == Caller.MEMBER || caller == Caller.UNKNOWN && isStrict) {
                memberAddress.complete(call.getInetAddress().getHostAddress());
            }
        } catch (IOException | Malformed _) {
            // No node says nothing, or nonsense.
        }
    }

    /// Answers ApiVersions, after which a caller says what it wants.
    private static Caller identify(Socket call) throws IOException {
        var in = new DataInputStream(call.getInputStream());
        while (true) {
            int size = in.readInt();
            if (size < Integer.BYTES || size > REQUEST_BYTES_MAX) return Caller.UNKNOWN;
            ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(size));
            if (frame.limit() < size || !Api.isKnown(frame.getShort(0))) return Caller.HARMLESS;
            Api api = Api.of(frame.getShort(0));
            short version = frame.getShort(Short.BYTES);
            if (!api.supports(version)) return Caller.UNKNOWN;
            var request = new WireReader(frame);
            RequestHeader header = RequestHeader.read(request, api.requestHeaderVersion(version));
            if (api != Api.API_VERSIONS) return senderOf(api, request, version);
            call.getOutputStream().write(versions(header.correlationId(), version));
        }
    }

    private static Caller senderOf(Api api, WireReader request, short version) {
        return switch (api) {
            case FETCH -> FetchRequest.read(request, version).topics().stream()
                    .flatMap(each -> each.partitions().stream()).anyMatch(each -> each.fetchOffset() > 0)
                    ? Caller.MEMBER : Caller.HARMLESS;
            case VOTE, BEGIN_QUORUM_EPOCH, END_QUORUM_EPOCH, BROKER_HEARTBEAT -> Caller.MEMBER;
            case SASL_HANDSHAKE -> Caller.UNKNOWN;
            default -> Caller.HARMLESS;
        };
    }

    private static byte[] versions(int correlationId, short version) {
        var known = Stream.of(Api.values()).filter(Api::onController)
                .map(each -> new ApiVersionsResponse.ApiVersion(each.key(), each.versionMin(), each.versionMax()));
        var out = new WireWriter().begin();
        int begun = out.beginFrame();
        out.int32(correlationId);
        ApiVersionsResponse.DEFAULT.withApiKeys(known.toList()).write(out, version);
        out.endFrame(begun);
        return out.toBytes();
    }
}
