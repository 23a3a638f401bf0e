package moldau.registry.connect;

import static moldau.registry.connect.ConverterProperties.JARS;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.Converter;

/// The converter that connectors name. It is one of the few classes of Moldau on a worker's class path, and loads
/// [RegistryConversion] apart from the worker, whose libraries and plug-ins have other versions than ours.
public final class RegistryConverter implements Converter {
    private static ClassLoader loader;

    private Converter conversion;

    /// Moldau's jars, which share only Connect's interfaces and the log with the worker.
    private static final class OwnJars extends URLClassLoader {
        OwnJars(URL jar) {
            super("moldau", new URL[] {jar}, ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            boolean isShared = name.startsWith("org.apache.kafka.") || name.startsWith("org.slf4j.");
            return isShared ? Converter.class.getClassLoader().loadClass(name) : super.findClass(name);
        }
    }

    private static synchronized ClassLoader loader() throws MalformedURLException {
        // The manifest of the command's jar names all the others.
        if (loader == null) loader = new OwnJars(new File(System.getProperty(JARS), "moldau-cli.jar").toURI().toURL());
        return loader;
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        try {
            conversion = (Converter) loader().loadClass(getClass().getPackageName() + ".RegistryConversion")
                    .getConstructor().newInstance();
        } catch (MalformedURLException | ReflectiveOperationException e) {
            throw new ConnectException("Moldau's jars cannot be loaded from " + System.getProperty(JARS), e);
        }
        isolated(() -> {
            conversion.configure(settings, isKey);
            return null;
        });
    }

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        return isolated(() -> conversion.fromConnectData(topic, schema, value));
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] bytes) {
        return isolated(() -> conversion.toConnectData(topic, bytes));
    }

    @Override
    public SchemaAndValue toConnectData(String topic, Headers headers, byte[] bytes) {
        return isolated(() -> conversion.toConnectData(topic, headers, bytes));
    }

    /// Libraries look for their resources with the thread's class loader, which is the connector's.
    private <T> T isolated(Supplier<T> call) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(conversion.getClass().getClassLoader());
        try {
            return call.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
