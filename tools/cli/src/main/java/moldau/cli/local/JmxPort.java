package moldau.cli.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.TokenFile;

/// The settings of the JDK's management agent for `JMX_PORT`, where the user has not said how callers log in. JMX shows
/// the names of topics and can dump the heap, so a process with secrets allows only one user, who can only read.
public final class JmxPort {
    /// The system property in which the launcher passes the port.
    public static final String PROPERTY = "moldau.jmx.port";
    public static final String USER = "monitor";
    public static final String PASSWORD_FILE = "jmx.password";

    private static final String AGENT = "com.sun.management.jmxremote.";

    private final Map<String, String> properties = new LinkedHashMap<>();

    /// @param isChosen says whether the user has set a system property
    public JmxPort(String port, Predicate<String> isChosen) {
        properties.put(AGENT + "port", port);
        properties.put(AGENT + "rmi.port", port);
        properties.put(AGENT + "ssl", "false");
        properties.put(AGENT + "authenticate", "false");
        if (!isChosen.test(AGENT + "host")) {
            properties.put(AGENT + "host", "127.0.0.1");
            properties.put("java.rmi.server.hostname", "127.0.0.1");
        }
        properties.keySet().removeIf(isChosen);
    }

    /// Asks for the password in a directory's [#PASSWORD_FILE], which is generated if it is missing.
    public JmxPort withLogin(Path directory) {
        Path users = directory.resolve("jmx.users").toAbsolutePath();
        Path rights = directory.resolve("jmx.access").toAbsolutePath();
        try {
            // The agent gets a fresh copy, because it replaces passwords by hashes and insists on the mode 600.
            String password = new TokenFile(directory.resolve(PASSWORD_FILE)).createIfMissing().read();
            SecretFile.write(users, USER + " " + password + "\n");
            SecretFile.write(rights, USER + " readonly\n");
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", "JMX needs a password in " + directory + ": " + e);
        }
        properties.put(AGENT + "authenticate", "true");
        properties.put(AGENT + "password.file", users.toString());
        properties.put(AGENT + "access.file", rights.toString());
        return this;
    }

    public Map<String, String> properties() {
        return Map.copyOf(properties);
    }
}
