package org.apache.kafka.common.utils;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.swap.client.Murmur2;
import org.apache.kafka.common.KafkaException;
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

    /// Deletes a file, or a folder with all in it. Links are not followed.
    public static void delete(File root) throws IOException {
        if (root == null || Files.notExists(root.toPath(), LinkOption.NOFOLLOW_LINKS)) return;
        try (Stream<Path> files = Files.walk(root.toPath())) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(each);
        }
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
