package moldau.test.spring;

import java.util.List;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/// Puts the broker into the Spring context of a test with [EmbeddedKafka]. Spring finds this by `spring.factories` and
/// asks it about every test, also where `spring-kafka-test` is missing: so only [Adding] may touch that.
final class EmbeddedBrokerCustomizers implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        EmbeddedKafka wish = TestContextAnnotationUtils.findMergedAnnotation(test, EmbeddedKafka.class);
        return wish == null ? null : new Adding(wish);
    }

    /// Tests with equal annotations share a context, and so a broker.
    private record Adding(EmbeddedKafka wish) implements ContextCustomizer {
        /// Starts the broker before any bean is created, because the beans' settings refer to its address.
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            EmbeddedMoldauBroker broker = AnnotatedBroker.start(wish, context.getEnvironment()::resolvePlaceholders);
            ((BeanDefinitionRegistry) context.getBeanFactory()).registerBeanDefinition(EmbeddedKafkaBroker.BEAN_NAME,
                    new RootBeanDefinition(EmbeddedMoldauBroker.class, () -> broker));
            // Spring destroys only beans that it has asked for, which a lazy context or one that fails never does.
            if (context.getBeanFactory() instanceof DefaultSingletonBeanRegistry beans) {
                beans.registerDisposableBean(EmbeddedKafkaBroker.BEAN_NAME, broker);
            }
        }
    }
}
