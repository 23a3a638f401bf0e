package org.apache.kafka.common.utils;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.swap.client.engine.producer.Murmur2;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.LoggerFactory;

/// Of Apache's helpers, those that partitioners, serializers, frameworks and tests call although Kafka does not
/// promise them. Our own code uses none.
public final class Utils {
    private static final Pattern ADDRESS =
            Pattern.compile("(?:[\\w%.-]*://)?\\[?(?<host>[\\w%.:-]*)]?:(?<port>\\d+)");

    private Utils() {}

    /// The hash by which keys are spread over partitions.
    public static int murmur2(byte[] data) {
        return Murmur2.hash(data);
    }

    /// The number without its sign bit, which is not its absolute value.
    public static int toPositive(int number) {
        return number & Integer.MAX_VALUE;
    }

    /// Never negative: the least `int` gives 0.
    public static int abs(int number) {
        return toPositive(Math.abs(number));
    }

    public static String utf8(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    public static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }

    /// What remains in the buffer, whose position stays.
    public static String utf8(ByteBuffer buffer) {
        return utf8(toArray(buffer));
    }

    /// A copy of what remains in the buffer, whose position stays.
    public static byte[] toArray(ByteBuffer buffer) {
        var bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    public static byte[] toNullableArray(ByteBuffer buffer) {
        return buffer == null ? null : toArray(buffer);
    }

    /// A copy of all up to the buffer's limit, wherever its position is.
    public static byte[] readBytes(ByteBuffer buffer) {
        return toArray(buffer.duplicate().rewind());
    }

    /// @return null unless the address is `host:port` or `protocol://host:port`
    public static String getHost(String address) {
        Matcher parts = ADDRESS.matcher(address);
        return parts.matches() ? parts.group("host") : null;
    }

    /// @return null unless the address is `host:port` or `protocol://host:port`
    public static Integer getPort(String address) {
        Matcher parts = ADDRESS.matcher(address);
        return parts.matches() ? Integer.valueOf(parts.group("port")) : null;
    }

    public static boolean isBlank(String text) {
        return text == null || text.trim().isEmpty();
    }

    public static <K, V> Map.Entry<K, V> mkEntry(K key, V value) {
        return new AbstractMap.SimpleEntry<>(key, value);
    }

    /// A map that keeps the order of its entries and can be changed.
    @SafeVarargs
    public static <K, V> Map<K, V> mkMap(Map.Entry<K, V>... entries) {
        var map = new LinkedHashMap<K, V>();
        for (Map.Entry<K, V> each : entries) map.put(each.getKey(), each.getValue());
        return map;
    }

    public static Properties mkProperties(Map<String, String> entries) {
        var properties = new Properties();
        properties.putAll(entries);
        return properties;
    }

    public static Properties mkObjectProperties(Map<String, Object> entries) {
        var properties = new Properties();
        properties.putAll(entries);
        return properties;
    }

    /// A copy that includes the defaults of the properties.
    ///
    /// @throws ConfigException if a key is not a string
    public static Map<String, Object> propsToMap(Properties properties) {
        Map<String, Object> all = castToStringObjectMap(properties);
        for (String name : properties.stringPropertyNames()) all.putIfAbsent(name, properties.getProperty(name));
        return all;
    }

    /// A copy without the defaults of the properties, in which keys and values are turned into strings.
    public static Map<String, String> propsToStringMap(Properties properties) {
        var all = new HashMap<String, String>();
        properties.forEach((name, value) -> all.put(name.toString(), value.toString()));
        return all;
    }

    /// @throws ConfigException if a key is not a string
    public static Map<String, Object> castToStringObjectMap(Map<?, ?> settings) {
        var all = new HashMap<String, Object>();
        settings.forEach((key, value) -> {
            if (!(key instanceof String name)) {
                throw new ConfigException(String.valueOf(key), value, "the name of a setting must be a string");
            }
            all.put(name, value);
        });
        return all;
    }

    /// Returns the entries whose keys start with the prefix and are longer than it, with the prefix removed.
    public static <V> Map<String, V> entriesWithPrefix(Map<String, V> entries, String prefix) {
        var found = new HashMap<String, V>();
        entries.forEach((key, value) -> {
            if (key.startsWith(prefix) && !key.equals(prefix)) found.put(key.substring(prefix.length()), value);
        });
        return found;
    }

    /// What the iterator has left.
    public static <T> List<T> toList(Iterator<T> iterator) {
        return toList(iterator, _ -> true);
    }

    public static <T> List<T> toList(Iterator<T> iterator, Predicate<T> isWanted) {
        var all = new ArrayList<T>();
        iterator.forEachRemaining(each -> {
            if (isWanted.test(each)) all.add(each);
        });
        return all;
    }

    /// An interrupt ends it early, and stays set.
    public static void sleep(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public static String[] enumOptions(Class<? extends Enum<?>> type) {
        return Stream.of(type.getEnumConstants()).map(Object::toString).toArray(String[]::new);
    }

    /// Asks the thread's class loader, where a framework has the program's classes.
    public static <T> Class<? extends T> loadClass(String name, Class<T> base) throws ClassNotFoundException {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return Class.forName(name, true, loader == null ? Utils.class.getClassLoader() : loader).asSubclass(base);
    }

    public static <T> T newInstance(String name, Class<T> base) throws ClassNotFoundException {
        return newInstance(loadClass(name, base));
    }

    /// @throws KafkaException if the class has no public constructor without parameters, or that fails
    public static <T> T newInstance(Class<T> type) {
        try {
            return type.getDeclaredConstructor().newInstance();
        } catch (InvocationTargetException failed) {
            throw new KafkaException("The constructor of " + type.getName() + " failed.", failed.getCause());
        } catch (ReflectiveOperationException failed) {
            throw new KafkaException(type.getName() + " needs a public constructor without parameters.", failed);
        }
    }

    /// @throws ConfigException if `type` is abstract, or is no subtype of `base`
    public static void ensureConcreteSubclass(Class<?> base, Class<?> type) {
        if (!base.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
            throw new ConfigException(type.getName() + " must be a " + base.getName() + " and must not be abstract.");
        }
    }

    /// Deletes a file, or a folder with all in it. Links are not followed.
    public static void delete(File root) throws IOException {
        if (root == null || Files.notExists(root.toPath(), LinkOption.NOFOLLOW_LINKS)) return;
        try (Stream<Path> files = Files.walk(root.toPath())) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(each);
        }
    }

    /// Closes the object if it can be closed. A failure is logged.
    public static void maybeCloseQuietly(Object any, String name) {
        if (any instanceof AutoCloseable closeable) closeQuietly(closeable, name);
    }

    /// A failure is logged, and stops nothing else.
    public static void closeQuietly(AutoCloseable closeable, String name) {
        try {
            if (closeable != null) closeable.close();
        } catch (Exception failed) {
            LoggerFactory.getLogger(Utils.class).warn("{} failed to close.", name, failed);
        }
    }
}
