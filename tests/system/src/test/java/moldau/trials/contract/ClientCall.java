package moldau.trials.contract;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.utils.Time;

/// One public call of a client, drawn at random, with plausible arguments.
final class ClientCall {
    final String signature;
    private final ContractRun run;
    private final Class<?> type;
    private final TopicPartition partition;
    private final Duration timeout;

    /// @param except a pattern for calls that are not drawn
    ClientCall(ContractRun run, Class<?> type, String except, TopicPartition partition, Duration timeout) {
        this.run = run;
        this.type = type;
        this.partition = partition;
        this.timeout = timeout;
        this.signature = run.draw(PublicCalls.of(type).stream().filter(each -> !each.matches(except)).toList());
    }

    /// @param waits whether to wait for a future that the call returns
    void make(String subject, Object client, boolean waits) {
        run.call(subject, () -> describe(PublicCalls.invoke(type, client, signature, this::argument), waits));
    }

    @SuppressWarnings("removal")
    private Object argument(String parameter) {
        return switch (parameter) {
            case "Duration" -> signature.startsWith("poll") ? Duration.ZERO : timeout;
            case "CloseOptions" -> CloseOptions.timeout(timeout);
            case "String" -> partition.topic();
            case "int", "long" -> 0;
            case "Collection<String>" -> List.of(partition.topic());
            case "Pattern" -> Pattern.compile(partition.topic());
            case "SubscriptionPattern" -> new SubscriptionPattern(partition.topic());
            case "TopicPartition" -> partition;
            case "Collection<TopicPartition>", "Set<TopicPartition>" -> Set.of(partition);
            case "OffsetAndMetadata" -> new OffsetAndMetadata(1);
            case "Map<TopicPartition, OffsetAndMetadata>" -> Map.of(partition, new OffsetAndMetadata(1));
            case "Map<TopicPartition, Long>" -> Map.of(partition, 0L);
            case "ConsumerRebalanceListener" -> new Listener(() -> { }, () -> { });
            case "ConsumerGroupMetadata" -> new ConsumerGroupMetadata(run.name());
            case "ProducerRecord" -> new ProducerRecord<>(partition.topic(), "k", "v");
            case "ConsumerRecord" -> new ConsumerRecord<>(partition.topic(), 0, 0, "k", "v");
            case "AcknowledgeType" -> AcknowledgeType.ACCEPT;
            case "KafkaMetric" -> new KafkaMetric(this, new MetricName("own", "own", "", Map.of()),
                    (Measurable) (_, _) -> 0, new MetricConfig(), Time.SYSTEM);
            case "Callback", "OffsetCommitCallback", "AcknowledgementCommitCallback" -> null;
            default -> throw new AssertionError("no argument for " + parameter + " of " + signature);
        };
    }

    private String describe(Object result, boolean waits) throws Exception {
        return switch (result) {
            case null -> "null";
            case Future<?> later -> waits ? describe(later.get(), true) : "a future";
            case Collection<?> all when type != Admin.class -> all.size() + " elements";
            case String _, Long _ -> result.toString();
            default -> {
                // The result of an admin call holds futures.
                Optional<Method> future = Stream.of(result.getClass().getMethods())
                        .filter(each -> each.getReturnType() == KafkaFuture.class && each.getParameterCount() == 0)
                        .min(Comparator.comparing(Method::getName));
                if (future.isPresent()) ((Future<?>) future.get().invoke(result)).get();
                yield "ok";
            }
        };
    }

    record Listener(Runnable assigned, Runnable revoked) implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            if (!partitions.isEmpty()) assigned.run();
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            if (!partitions.isEmpty()) revoked.run();
        }
    }
}
