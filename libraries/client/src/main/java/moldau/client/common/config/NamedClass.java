package moldau.client.common.config;

import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import moldau.client.common.KafkaException;
import moldau.client.config.PluginCalls;

/// Loads a class that a program names in its own settings, such as a serde or a handler. Only clients and Streams use
/// it, because they run inside that program. Brokers do not.
public final class NamedClass {
    private static final String APACHE = "org.apache.kafka.";
    // Asked of a class, since the package has another name in the jar that stands in for Apache's.
    private static final String COMMON = KafkaException.class.getPackageName();

    private NamedClass() {
    }

    /// Returns the class that a setting's value is or names.
    public static <T> Class<? extends T> of(String setting, Object value, Class<T> kind) {
        Class<?> found = value instanceof Class<?> given ? given : load(setting, value);
        if (!kind.isAssignableFrom(found)) {
            throw new ConfigException(setting, found.getName(),
                    "the class has to implement " + kind.getName());
        }
        return found.asSubclass(kind);
    }

    private static Class<?> load(String setting, Object value) {
        if (!(value instanceof String name)) {
            throw new ConfigException(setting, value, "it must be a class or a class name");
        }
        Class<?> found = find(name);
        if (found == null) throw new ConfigException(setting, name, "there is no such class on the class path");
        return found;
    }

    /// Returns the class with this name, or null. The name of an Apache Kafka class selects Moldau's counterpart, so
    /// that configuration files need no change.
    public static Class<?> find(String name) {
        String given = name.trim();
        String ours = given.replace(APACHE + "common.", COMMON + ".").replace(APACHE + "streams.", "moldau.streams.")
                .replace(APACHE + "clients.", COMMON.substring(0, COMMON.lastIndexOf('.') + 1));
        Class<?> found = ours.equals(given) ? null : loaded(ours, NamedClass.class.getClassLoader());
        if (found != null) return found;
        ClassLoader ofThread = Thread.currentThread().getContextClassLoader();
        return loaded(given, ofThread != null ? ofThread : NamedClass.class.getClassLoader());
    }

    private static Class<?> loaded(String name, ClassLoader loader) {
        try {
            // A loader of plug-ins may know a class by an alias, which the JVM does not accept.
            return Class.forName(loader.loadClass(name).getName(), false, loader);
        } catch (ClassNotFoundException _) {
            return null;
        }
    }

    /// Sets a setting to the class of an object that the program has passed instead.
    ///
    /// @param given null if the setting must already be present
    public static void put(Map<String, Object> settings, String setting, Object given) {
        if (given != null) settings.put(setting, given.getClass());
        else if (settings.get(setting) == null) throw ConfigDef.missing(setting);
    }

    /// Creates an instance with the constructor that has no parameters.
    public static <T> T instance(Class<T> type) {
        try {
            return type.getDeclaredConstructor().newInstance();
        } catch (NoSuchMethodException _) {
            throw new KafkaException(type.getName()
                    + " needs a public constructor without parameters");
        } catch (InvocationTargetException thrown) {
            throw new KafkaException("The constructor of " + type.getName() + " failed: "
                    + thrown.getCause(), thrown.getCause());
        } catch (ReflectiveOperationException refused) {
            throw new KafkaException(type.getName()
                    + " cannot be instantiated: it has to be public and not abstract", refused);
        }
    }

    /// Closes a plug-in if it is closeable. A failure is logged and ignored.
    public static void closeQuietly(Object plugin) {
        PluginCalls.close(plugin);
    }
}
