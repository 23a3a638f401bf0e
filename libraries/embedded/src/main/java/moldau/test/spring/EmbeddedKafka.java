package moldau.test.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.aot.DisabledInAotMode;

/// Replaces Spring's annotation of the same name, and has the same attributes. The test gets an [EmbeddedMoldauBroker].
/// With a Spring context, it is the bean `embeddedKafka`, and placeholders in topics and settings are resolved. Without
/// a context, it is a parameter of the test methods.
@ExtendWith(EmbeddedBrokerExtension.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@DisabledInAotMode
public @interface EmbeddedKafka {
    /// The same as [#count].
    @AliasFor("count")
    int value() default 1;

    /// The number of nodes.
    @AliasFor("value")
    int count() default 1;

    /// Has no effect, because the nodes stop together and their data is discarded.
    boolean controlledShutdown() default false;

    /// The port of each node. 0 takes a free port.
    int[] ports() default {0};

    /// The number of partitions of [#topics], and of topics that are created automatically.
    int partitions() default 2;

    /// The topics that are created at startup.
    String[] topics() default {};

    /// Settings of the nodes, each as `key=value`.
    String[] brokerProperties() default {};

    /// A resource with further settings, such as `classpath:broker.properties`. [#brokerProperties] override them.
    String brokerPropertiesLocation() default "";

    /// The system property that receives the nodes' addresses, in addition to `spring.embedded.kafka.brokers`.
    String bootstrapServersProperty() default EmbeddedMoldauBroker.BOOTSTRAP_SERVERS;

    /// The timeout for creating topics, in seconds.
    int adminTimeout() default 10;
}
