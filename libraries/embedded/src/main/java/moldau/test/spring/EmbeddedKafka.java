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

/// In the place of Spring's annotation of this name, with the same attributes: the test gets an
/// [EmbeddedMoldauBroker]. With a Spring context that is the bean `embeddedKafka`, and placeholders in topics and
/// settings are resolved; without one it is a parameter of the test's methods.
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

    /// How many nodes.
    @AliasFor("value")
    int count() default 1;

    /// Has no effect: the nodes end together, with their data.
    boolean controlledShutdown() default false;

    /// One for each node; 0 is a free one.
    int[] ports() default {0};

    /// Of each of [#topics], and of those that are made by their first use.
    int partitions() default 2;

    /// Those that are there from the start.
    String[] topics() default {};

    /// Settings of the nodes, each as `key=value`.
    String[] brokerProperties() default {};

    /// A resource with more settings, such as `classpath:broker.properties`; [#brokerProperties] beat them.
    String brokerPropertiesLocation() default "";

    /// The system property that is given the nodes' addresses, beside `spring.embedded.kafka.brokers`.
    String bootstrapServersProperty() default EmbeddedMoldauBroker.BOOTSTRAP_SERVERS;

    /// Seconds that the making of topics may take.
    int adminTimeout() default 10;
}
