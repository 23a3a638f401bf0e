package moldau.client.engine;

import moldau.client.common.KafkaException;
import moldau.client.common.config.NamedClass;

/// Tells whether OpenTelemetry's Java agent, a distribution of it, or Datadog's agent traces these classes.
public final class TracingAgent {
    /// The agent finds the classes that it instruments by Apache's names, so it sees only the replacement jars.
    public static final boolean IS_PRESENT = KafkaException.class.getName().startsWith("org.apache.kafka.")
            && (NamedClass.find("io.opentelemetry.javaagent.bootstrap.AgentClassLoader") != null
                    || NamedClass.find("datadog.trace.bootstrap.Agent") != null);

    private TracingAgent() {}
}
