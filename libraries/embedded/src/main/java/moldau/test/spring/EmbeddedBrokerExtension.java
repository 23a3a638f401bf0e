package moldau.test.spring;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/// Runs the broker for a class with [EmbeddedKafka] that has no Spring context to do so.
final class EmbeddedBrokerExtension implements BeforeAllCallback, AfterAllCallback, ParameterResolver {
    private static final ExtensionContext.Namespace BROKERS =
            ExtensionContext.Namespace.create(EmbeddedBrokerExtension.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        if (!hasSpringContext(context)) broker(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return (type == EmbeddedKafkaBroker.class || type == EmbeddedMoldauBroker.class) && !hasSpringContext(context);
    }

    @Override
    public EmbeddedMoldauBroker resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return broker(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        var broker = context.getStore(BROKERS).remove(wish(context), EmbeddedMoldauBroker.class);
        if (broker != null) broker.destroy();
    }

    /// Returns the test's broker. A nested class shares that of its enclosing class, unless its annotation differs.
    private static EmbeddedMoldauBroker broker(ExtensionContext context) {
        EmbeddedKafka wish = wish(context);
        ExtensionContext.Store store = context.getStore(BROKERS);
        EmbeddedMoldauBroker broker = store.get(wish, EmbeddedMoldauBroker.class);
        if (broker == null) {
            broker = AnnotatedBroker.start(wish, UnaryOperator.identity());
            store.put(wish, broker);
        }
        return broker;
    }

    private static EmbeddedKafka wish(ExtensionContext context) {
        return TestContextAnnotationUtils.findMergedAnnotation(context.getRequiredTestClass(), EmbeddedKafka.class);
    }

    private static boolean hasSpringContext(ExtensionContext context) {
        return MergedAnnotations.search(MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                .withEnclosingClasses(TestContextAnnotationUtils::searchEnclosingClass)
                .from(context.getRequiredTestClass()).stream(ExtendWith.class)
                .anyMatch(each -> Arrays.asList(each.getClassArray("value")).contains(SpringExtension.class));
    }
}
