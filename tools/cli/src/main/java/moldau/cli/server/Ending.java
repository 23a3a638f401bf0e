package moldau.cli.server;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.base.failure.Exit;
import moldau.base.os.QueuedOutput;
import moldau.broker.Node;
import moldau.cli.local.NodeFile;
import moldau.server.NodeServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Shuts a node down once, after a signal or a failed start. If the graceful shutdown times out, the JVM is halted.
final class Ending {
    private static final Logger LOG = LoggerFactory.getLogger(Ending.class);

    /// The shutdown timeout. It lets a large node flush its logs, and service managers usually time out earlier.
    private static final int SERVING_SECONDS_MAX = 300;
    /// The shorter shutdown timeout for a node that never became ready, and so has little to flush.
    private static final int STARTING_SECONDS_MAX = 30;

    private final NodeServer server;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final CountDownLatch ended = new CountDownLatch(1);

    Ending(NodeServer server) {
        this.server = server;
    }

    /// Installs the shutdown hook, so that a signal stops the node even while it waits for its controller.
    void onSignal() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::run, "stop"));
    }

    /// Starts the graceful shutdown unless another thread has, and waits for it to finish.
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
        QueuedOutput.flushAll();
        Runtime.getRuntime().halt(Exit.FAILED);
    }

    private void stop() {
        try {
            server.close();
            NodeFile.remove(server.node().settings().metadataLogDir());
        } catch (RuntimeException e) {
            LOG.error("The shutdown was not clean", e);
        } finally {
            QueuedOutput.flushAll();
            ended.countDown();
        }
    }
}
