package moldau.cli.server;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import moldau.broker.config.NodeSettings;
import moldau.cli.local.JmxPort;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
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
        var ofAgent = new Properties();
        jmx.properties().forEach((key, value) -> {
            if (key.startsWith("com.sun.management.")) ofAgent.setProperty(key, value);
            else System.setProperty(key, value);
        });
        try {
            // Attaching is the only public way to start the JDK's agent in a running JVM.
            VirtualMachine self = VirtualMachine.attach(Long.toString(ProcessHandle.current().pid()));
            try {
                self.startManagementAgent(ofAgent);
            } finally {
                self.detach();
            }
        } catch (AttachNotSupportedException | IOException e) {
            throw Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE", "JMX cannot listen at port " + port + ": "
                    + e.getMessage()).hint("another port", "set JMX_PORT")
                    .hint("or configure JMX yourself", "set KAFKA_JMX_OPTS");
        }
    }
}
