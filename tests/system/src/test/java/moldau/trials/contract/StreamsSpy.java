package moldau.trials.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.errors.DeserializationExceptionHandler;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProcessingExceptionHandler;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.Options;

/// The objects that an application hands to Streams. They note that they were called, and one of them may throw once.
public final class StreamsSpy implements StateRestoreListener {
    /// The setting under which the objects that Streams creates find their spy.
    static final String SETTING = "spy";

    final Set<String> calls = new ConcurrentSkipListSet<>();
    /// The exception handlers that skip a record.
    final Set<String> resuming = ConcurrentHashMap.newKeySet();
    private final Map<String, Runnable> traps = new ConcurrentHashMap<>();

    /// Has the next call at this place do something first.
    void trap(String place, Runnable action) {
        traps.put(place, action);
    }

    void called(String place) {
        calls.add(place);
        if (traps.remove(place) instanceof Runnable action) action.run();
    }

    Serde<String> serde(String name) {
        return Serdes.serdeFrom(new Text(this, name), new Text(this, name));
    }

    @Override
    public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
        called("onRestoreStart of " + store);
        if (store.equals(SpiedApplication.GLOBAL)) called("global restore from " + start + " to " + end);
    }

    @Override
    public void onBatchRestored(TopicPartition changelog, String store, long offset, long count) {
        if (store.equals(SpiedApplication.GLOBAL) && count > 0) called("global batch of " + count + " to " + offset);
    }

    @Override
    public void onRestoreEnd(TopicPartition changelog, String store, long count) {
        called("onRestoreEnd of " + store);
    }

    private record Text(StreamsSpy spy, String name) implements Serializer<String>, Deserializer<String> {
        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            spy.called(name + ".configure");
        }

        @Override
        public byte[] serialize(String topic, String text) {
            if (text == null) return null;
            spy.called(name + ".serialize");
            return text.getBytes(UTF_8);
        }

        @Override
        public String deserialize(String topic, byte[] bytes) {
            if (bytes == null) return null;
            spy.called(name + ".deserialize");
            return new String(bytes, UTF_8);
        }

        @Override
        public void close() {
            spy.called(name + ".close");
        }
    }

    /// For `default.key.serde` and `default.value.serde`.
    public static final class DefaultSerde implements Serde<String> {
        private Text text;

        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            text = new Text((StreamsSpy) settings.get(SETTING), isKey ? "default key" : "default value");
            text.configure(settings, isKey);
        }

        @Override
        public Serializer<String> serializer() {
            return text;
        }

        @Override
        public Deserializer<String> deserializer() {
            return text;
        }

        @Override
        public void close() {
            text.close();
        }
    }

    /// For all other settings that name a class.
    public static final class Plugin implements DeserializationExceptionHandler, ProcessingExceptionHandler,
            ProductionExceptionHandler, TimestampExtractor, RocksDBConfigSetter {
        private StreamsSpy spy;

        @Override
        public void configure(Map<String, ?> settings) {
            spy = (StreamsSpy) settings.get(SETTING);
        }

        private boolean resumes(String handler, ErrorHandlerContext at, Exception thrown) {
            spy.called(handler + " handler for " + thrown.getClass().getSimpleName() + " in " + at.processorNodeId()
                    + " at " + at.topic() + "@" + at.offset());
            return spy.resuming.contains(handler);
        }

        @Override
        public DeserializationExceptionHandler.Response handleError(ErrorHandlerContext at,
                ConsumerRecord<byte[], byte[]> record, Exception thrown) {
            return resumes("deserialization", at, thrown) ? DeserializationExceptionHandler.Response.resume()
                    : DeserializationExceptionHandler.Response.fail();
        }

        @Override
        public ProcessingExceptionHandler.Response handleError(ErrorHandlerContext at, Record<?, ?> record,
                Exception thrown) {
            return resumes("processing", at, thrown) ? ProcessingExceptionHandler.Response.resume()
                    : ProcessingExceptionHandler.Response.fail();
        }

        @Override
        public ProductionExceptionHandler.Response handleError(ErrorHandlerContext at,
                ProducerRecord<byte[], byte[]> record, Exception thrown) {
            return ProductionExceptionHandler.Response.retry();
        }

        @Override
        @SuppressWarnings("rawtypes")
        public ProductionExceptionHandler.Response handleSerializationError(ErrorHandlerContext at,
                ProducerRecord record, Exception thrown, SerializationExceptionOrigin origin) {
            return resumes("serialization", at, thrown) ? ProductionExceptionHandler.Response.resume()
                    : ProductionExceptionHandler.Response.fail();
        }

        @Override
        public long extract(ConsumerRecord<Object, Object> record, long partitionTimeMs) {
            spy.called("extract");
            return record.timestamp();
        }

        @Override
        public void setConfig(String store, Options options, Map<String, Object> settings) {
            configure(settings);
            spy.called("setConfig of " + store);
            // RocksDB would start sixteen threads for each database that it opens.
            options.setMaxFileOpeningThreads(1);
        }

        @Override
        public void close(String store, Options options) {
            spy.called("config setter's close of " + store);
        }
    }
}
