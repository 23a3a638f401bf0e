package moldau.client.net;

import org.slf4j.LoggerFactory;

/// What a client does when its settings name a security plug-in that is not on the class path. Without the plug-in it
/// would trust other certificates or log in as somebody else, so it refuses to start.
public final class MissingPlugins {
    /// The engine does by itself what Apache Kafka's own plug-ins do.
    private static final String BUILT_IN = "org.apache.kafka.";

    private static volatile boolean areSkipped;

    private MissingPlugins() {}

    /// Lets the clients of this process go on with a warning. It is for Moldau's commands, which are often given the
    /// settings files of programs, and do not have those programs' classes.
    public static void skipAll() {
        areSkipped = true;
    }

    /// @throws IllegalArgumentException unless the client may go on without the class
    static void handle(String setting, String name) {
        String missing = setting + " names " + name + ", which is not on the class path.";
        if (!areSkipped && !name.strip().startsWith(BUILT_IN)) {
            throw new IllegalArgumentException(missing + " Add its jar, or remove the setting.");
        }
        LoggerFactory.getLogger(MissingPlugins.class).warn("{} The client continues without it.", missing);
    }
}
