package moldau.server;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.regex.Pattern;

/// The class loader of one plug-in. It sees the JDK, its own jars and SLF4J, but no other library of the node, so it
/// may bring any version of those. Kafka's classes come from the adapter. A plug-in may bring the ones that we lack,
/// such as Kafka's internals.
final class PluginLoader extends URLClassLoader {
    private static final List<String> SHARED = List.of("org.apache.kafka.", "moldau.swap.", "org.slf4j.");
    /// Internal Kafka classes that we implement only in part, so a plug-in's own copy takes precedence.
    private static final Pattern PARTIAL = Pattern.compile("org\\.apache\\.kafka\\.(clients\\.ClientUtils"
            + "|common\\.(utils\\.Utils|config\\.internals\\..*|security\\.(JaasContext|authenticator\\..*"
            + "|oauthbearer\\.internals\\.(un)?secured\\..*)))(\\$.*)?");
    /// Our client's classes of these names check no signature. A plug-in that relied on them would accept any token.
    private static final List<String> WITHHELD = List.of(
            "org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator",
            "org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator");

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader adapter;

    PluginLoader(String name, URL[] places, ClassLoader adapter) {
        super(name, places, ClassLoader.getPlatformClassLoader());
        this.adapter = adapter;
    }

    /// Whether a class is in its own jars.
    boolean has(String name) {
        return findResource(file(name)) != null;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean isShared = SHARED.stream().anyMatch(name::startsWith) && adapter.getResource(file(name)) != null
                && !WITHHELD.contains(name) && !(PARTIAL.matcher(name).matches() && has(name));
        return isShared ? adapter.loadClass(name) : super.loadClass(name, resolve);
    }

    private static String file(String name) {
        return name.replace('.', '/') + ".class";
    }
}
