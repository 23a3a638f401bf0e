package moldau.swap.trials;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.security.sasl.SaslException;
import moldau.server.Server;

/// A node behind a proxy on loopback that authenticates clients with a mechanism that no node has.
final class SaslProxy implements AutoCloseable {
    private static final short HANDSHAKE = 17;
    private static final short API_VERSIONS = 18;
    private static final short AUTHENTICATE = 36;
    private static final short AUTHENTICATION_FAILED = 58;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Callable<Authenticator> authenticators;
    private final int nodePort;
    private final Server node;

    /// The server's side of one authentication.
    interface Authenticator {
        byte[] answer(byte[] message) throws SaslException;

        boolean isComplete();
    }

    SaslProxy(Path folder, Callable<Authenticator> authenticators) throws Exception {
        this.authenticators = authenticators;
        try (var held = new Socket()) {
            // The system gives a bound port to nobody else who wants a free one, yet lets the node listen there.
            held.setReuseAddress(true);
            held.bind(null);
            nodePort = held.getLocalPort();
            node = TrialNode.start(folder, Map.of("auto.create.topics.enable", "true",
                    "listeners", "PLAINTEXT://127.0.0.1:" + nodePort + ",CONTROLLER://127.0.0.1:0",
                    "advertised.listeners", "PLAINTEXT://" + address()));
        }
        untilClosed(() -> {
            while (true) {
                Socket client = listener.accept();
                untilClosed(() -> serve(client));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private static void untilClosed(Callable<?> job) {
        Thread.startVirtualThread(() -> {
            try {
                job.call();
            } catch (IOException _) {
                // One side has closed its socket, which is how every connection ends.
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        });
    }

    private long serve(Socket client) throws Exception {
        try (client) {
            Authenticator authenticator = authenticators.call();
            while (!authenticator.isComplete()) exchange(client, authenticator);
            try (var broker = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
                untilClosed(() -> broker.getInputStream().transferTo(client.getOutputStream()));
                return client.getInputStream().transferTo(broker.getOutputStream());
            }
        }
    }

    /// Answers one request: ApiVersions of version 0, as a broker does before a login, or another of version 1.
    private static void exchange(Socket client, Authenticator authenticator) throws IOException {
        var in = new DataInputStream(client.getInputStream());
        ByteBuffer request = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        short api = request.getShort(0);
        ByteBuffer response = ByteBuffer.allocate(4096).putInt(request.getInt(4));
        request.position(10 + Math.max(0, request.getShort(8)));
        if (api == API_VERSIONS) {
            response.putShort((short) 0).putInt(1).putShort(AUTHENTICATE).putShort((short) 0).putShort((short) 1);
        } else if (api == HANDSHAKE) {
            response.putShort((short) 0).putInt(0);
        } else if (api == AUTHENTICATE) {
            var message = new byte[request.getInt()];
            request.get(message);
            authenticate(authenticator, message, response);
        } else {
            throw new IOException("Request " + api + " came before authentication.");
        }
        var out = new DataOutputStream(client.getOutputStream());
        out.writeInt(response.position());
        out.write(response.array(), 0, response.position());
    }

    private static void authenticate(Authenticator authenticator, byte[] message, ByteBuffer response) {
        short error = 0;
        byte[] answer = null;
        try {
            answer = authenticator.answer(message);
        } catch (SaslException _) {
            error = AUTHENTICATION_FAILED;
        }
        byte[] sent = answer == null ? new byte[0] : answer;
        response.putShort(error).putShort((short) -1).putInt(sent.length).put(sent).putLong(0);
    }

    @Override
    public void close() throws Exception {
        try (node) {
            listener.close();
        }
    }
}
