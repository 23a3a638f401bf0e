package moldau.trials.mirrors;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// A port of loopback that leads to another one with the delay of a long distance, and no limit of bandwidth.
final class FarPort implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 500, InetAddress.getLoopbackAddress());
    private final int target;
    private final long oneWayNanos;

    FarPort(int target, Duration roundTrip) throws IOException {
        this.target = target;
        this.oneWayNanos = roundTrip.toNanos() / 2;
        inBackground(() -> {
            while (true) {
                Socket client = server.accept();
                inBackground(() -> serve(client));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private Void serve(Socket client) throws Exception {
        try (client; var node = new Socket(InetAddress.getLoopbackAddress(), target)) {
            // TCP's handshake takes a round trip.
            TimeUnit.NANOSECONDS.sleep(2 * oneWayNanos);
            inBackground(() -> carry(node, client));
            return carry(client, node);
        }
    }

    private Void carry(Socket from, Socket to) throws IOException {
        try (to; var line = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[64 << 10];
            for (int count; (count = from.getInputStream().read(buffer)) >= 0;) {
                var bytes = new ByteArrayInputStream(Arrays.copyOf(buffer, count));
                line.schedule(() -> bytes.transferTo(to.getOutputStream()), oneWayNanos, TimeUnit.NANOSECONDS);
            }
            return null;
        }
    }

    /// The work ends with an exception when one of its sockets is closed, which both ends then see.
    private static void inBackground(Callable<Void> work) {
        Thread.ofVirtual().start(new FutureTask<>(work));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
