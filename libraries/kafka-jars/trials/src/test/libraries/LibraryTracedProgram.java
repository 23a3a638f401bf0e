import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.instrumentation.kafkaclients.v2_6.KafkaTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/// Sends one record through a producer, Streams and a consumer that OpenTelemetry's library traces, and prints the
/// spans. It runs from source, because the library is not a dependency of the build.
final class LibraryTracedProgram implements SpanProcessor {
    private final Queue<ReadableSpan> spans = new ConcurrentLinkedQueue<>();

    /// @param arguments the bootstrap servers and a state directory
    void main(String[] arguments) throws Exception {
        KafkaTelemetry telemetry = KafkaTelemetry.create(OpenTelemetrySdk.builder()
                .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
                .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(this).build()).build());
        Serde<String> text = Serdes.String();
        var settings = new Properties();
        settings.put("bootstrap.servers", arguments[0]);
        settings.putAll(telemetry.metricConfigProperties());
        try (var producer = telemetry.wrap(new KafkaProducer<>(settings, text.serializer(), text.serializer()))) {
            producer.partitionsFor("out");
            producer.send(new ProducerRecord<>("in", "key", "value")).get();
        }
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(text, text)).to("out", Produced.with(text, text));
        try (var consumer = telemetry.wrap(new KafkaConsumer<>(settings, text.deserializer(), text.deserializer()))) {
            consumer.assign(List.of(new TopicPartition("out", 0)));
            consumer.seekToBeginning(consumer.assignment());
            settings.putAll(Map.of("application.id", "traced", "state.dir", arguments[1]));
            telemetry.producerInterceptorConfigProperties()
                    .forEach((name, value) -> settings.put("producer." + name, value));
            telemetry.consumerInterceptorConfigProperties()
                    .forEach((name, value) -> settings.put("consumer." + name, value));
            try (var streams = new KafkaStreams(builder.build(), settings)) {
                streams.start();
                // The library begins a record's span when the program takes the record.
                consumer.poll(Duration.ofMinutes(1)).records(new TopicPartition("out", 0)).iterator().next();
            }
        }
        System.out.println(spans.stream().map(ReadableSpan::getName).sorted().toList());
        long traces = spans.stream().map(each -> each.getSpanContext().getTraceId()).distinct().count();
        System.out.println("traces: " + traces);
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {
        spans.add(span);
    }

    @Override
    public boolean isStartRequired() {
        return true;
    }

    @Override
    public void onEnd(ReadableSpan span) {}

    @Override
    public boolean isEndRequired() {
        return false;
    }
}
