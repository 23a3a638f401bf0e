package moldau.test.spring;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/// Starts the broker that an annotation describes.
final class AnnotatedBroker {
    private AnnotatedBroker() {}

    /// @param resolved fills in placeholders
    static EmbeddedMoldauBroker start(EmbeddedKafka wish, UnaryOperator<String> resolved) {
        var broker = new EmbeddedMoldauBroker(wish.count(), wish.partitions(),
                Arrays.stream(wish.topics()).map(resolved).toArray(String[]::new));
        if (!Arrays.equals(wish.ports(), new int[] {0})) broker.kafkaPorts(wish.ports());
        if (!wish.bootstrapServersProperty().isBlank()) broker.brokerListProperty(wish.bootstrapServersProperty());
        settings(wish, resolved).forEach((key, value) -> broker.brokerProperty((String) key, value));
        broker.adminTimeout(wish.adminTimeout()).afterPropertiesSet();
        return broker;
    }

    private static Properties settings(EmbeddedKafka wish, UnaryOperator<String> resolved) {
        var settings = new Properties();
        try {
            if (!wish.brokerPropertiesLocation().isBlank()) {
                PropertiesLoaderUtils.fillProperties(settings,
                        new DefaultResourceLoader().getResource(resolved.apply(wish.brokerPropertiesLocation())));
                settings.replaceAll((_, value) -> resolved.apply((String) value));
            }
            for (String each : wish.brokerProperties()) settings.load(new StringReader(resolved.apply(each)));
        } catch (IOException e) {
            throw new UncheckedIOException("the brokerPropertiesLocation of @EmbeddedKafka cannot be read: "
                    + e.getMessage(), e);
        }
        return settings;
    }
}
