package moldau.cli.server;

import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.NodeSettings;
import moldau.cli.local.JmxPort;
import moldau.server.Strangers;
import org.slf4j.LoggerFactory;

/// Opens a node's `JMX_PORT`. The launcher cannot do that, because only the settings tell whether it needs a login.
final class NodeJmx {
    private NodeJmx() {}

    /// Call this when the node holds its directories.
    static void openIfWanted(NodeSettings node) {
        String port = System.getProperty(JmxPort.PROPERTY);
        if (port == null) return;
        var jmx = new JmxPort(port, key -> System.getProperty(key) != null);
        if (Strangers.areKeptOut(node)) {
            Path directory = Path.of(node.metadataLogDir());
            jmx.withLogin(directory);
            LoggerFactory.getLogger(NodeJmx.class).info("JMX asks for the user {} and the password in {}", JmxPort.USER,
                    directory.resolve(JmxPort.PASSWORD_FILE).toAbsolutePath());
        }
        jmx.properties().forEach(System::setProperty);
        try {
            // The launcher exports this class. Attaching to the own process would need a writable /tmp, and an attach
            // mechanism that is not disabled.
            Class.forName("jdk.internal.agent.Agent").getMethod("startAgent").invoke(null);
        } catch (InvocationTargetException e) {
            throw failed(port, e.getCause()).hint("another port", "set JMX_PORT");
        } catch (ReflectiveOperationException e) {
            throw failed(port, e).hint("configure JMX yourself", "set KAFKA_JMX_OPTS");
        }
    }

    private static Failure failed(String port, Throwable why) {
        while (why.getCause() != null) why = why.getCause();
        return Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE",
                "JMX cannot listen at port " + port + ": " + why.getMessage());
    }
}
