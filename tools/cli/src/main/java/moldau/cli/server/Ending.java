package moldau.cli.server;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.broker.Node;
import moldau.cli.local.NodeFile;
import moldau.cli.terminal.Exit;
import moldau.server.Server;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The end of a node, whoever asks for it: a signal, or a start that failed. It happens once and is
/// always reached: a node that does not stop in good order in time is ended without.
final class Ending {
    private static final Logger LOG = LoggerFactory.getLogger(Ending.class);

    /// Long enough to sync what a large node has in memory; service managers have less patience.
    private static final int SERVING_SECONDS_MAX = 300;
    /// A node that never served has little to put in order.
    private static final int STARTING_SECONDS_MAX = 30;

    private final Server server;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final CountDownLatch ended = new CountDownLatch(1);

    Ending(Server server) {
        this.server = server;
    }

    /// A signal from here on finds a node to stop, even one that waits for its controller.
    void onSignal() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::run, "stop"));
    }

    /// Stops the node in good order, or waits until whoever began that has done it.
    void run() {
        if (begun.compareAndSet(false, true)) {
            var stopping = new Thread(this::stop, "stopping");
            stopping.setDaemon(true);
            stopping.start();
        }
        Node node = server.node();
        boolean served = node.ready().isDone() && !node.ready().isCompletedExceptionally();
        int seconds = served ? SERVING_SECONDS_MAX : STARTING_SECONDS_MAX;
        try {
            if (ended.await(seconds, TimeUnit.SECONDS)) return;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        LOG.error("The node did not shut down within {} s and is being halted. The next start will recover its logs.",
                seconds);
        Runtime.getRuntime().halt(Exit.FAILED);
    }

    private void stop() {
        try {
            server.close();
            NodeFile.remove(server.node().settings().metadataLogDir());
        } catch (RuntimeException e) {
            LOG.error("The shutdown was not clean", e);
        } finally {
            ended.countDown();
        }
    }
}
