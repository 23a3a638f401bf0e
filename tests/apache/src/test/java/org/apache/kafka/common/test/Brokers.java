package org.apache.kafka.common.test;

import java.lang.reflect.InvocationHandler;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kafka.server.KafkaBroker;
import kafka.server.KafkaConfig;
import moldau.kafkatests.MissingClass;
import moldau.kafkatests.NodeProcesses;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.metadata.MetadataCache;
import org.mockito.MockMakers;
import org.mockito.Mockito;

/// A broker as tests see it: it can be stopped and started, tells what Admin can find out, and is closed otherwise.
final class Brokers {
    private Brokers() {}

    static Object of(NodeProcesses nodes, int id) {
        return standIn(KafkaBroker.class, (proxy, method, args) -> switch (method.getName()) {
            case "shutdown" -> {
                nodes.stopBroker(id);
                yield null;
            }
            case "startup" -> {
                nodes.startBroker(id);
                yield null;
            }
            case "awaitShutdown" -> null;
            case "isShutdown" -> !nodes.alive(id);
            case "metadataCache" -> metadataCache(nodes);
            case "config" -> config(nodes, id);
            case "toString" -> "broker " + id;
            default -> throw new MissingClass("needs the broker's " + method.getName());
        });
    }

    /// Admin chooses the broker that answers, so this is the cluster's view and not that of one broker.
    private static MetadataCache metadataCache(NodeProcesses nodes) {
        return standIn(MetadataCache.class, (proxy, method, args) -> switch (method.getName()) {
            case "getAliveBrokerNodes" -> List.copyOf(nodes.admin().describeCluster().nodes().get(30,
                    TimeUnit.SECONDS));
            default -> throw new MissingClass("needs the broker's metadataCache." + method.getName());
        });
    }

    private static KafkaConfig config(NodeProcesses nodes, int id) throws Exception {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "" + id);
        return new KafkaConfig(
                nodes.admin().describeConfigs(List.of(broker)).all().get(30, TimeUnit.SECONDS).get(broker));
    }

    /// On Java 17, the JDK's own proxy would initialize every class in the interface's signatures, and Apache's throw.
    private static <T> T standIn(Class<T> type, InvocationHandler answers) {
        return Mockito.mock(type, Mockito.withSettings().mockMaker(MockMakers.SUBCLASS).stubOnly()
                .defaultAnswer(call -> answers.invoke(call.getMock(), call.getMethod(), call.getRawArguments())));
    }
}
