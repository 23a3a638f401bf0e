package moldau.trials.streams;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.Producer;
import moldau.client.producer.ProducerRecord;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.engine.store.Changelog;
import moldau.streams.engine.store.StoreBuild;
import moldau.streams.errors.DeserializationExceptionHandler;
import moldau.streams.errors.ErrorHandlerContext;
import moldau.streams.errors.ProcessingExceptionHandler;
import moldau.streams.errors.ProductionExceptionHandler;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.errors.TaskMigratedException;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Grouped;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Produced;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.api.FixedKeyProcessor;
import moldau.streams.processor.api.FixedKeyProcessorContext;
import moldau.streams.processor.api.FixedKeyRecord;
import moldau.streams.processor.api.Record;
import moldau.streams.processor.assignment.ApplicationState;
import moldau.streams.processor.assignment.TaskAssignor;
import moldau.streams.processor.assignment.assignors.StickyTaskAssignor;
import moldau.streams.processor.internals.DefaultKafkaClientSupplier;
import moldau.streams.state.Stores;

/// Reads the numbers 1, 2, 3 and so on from topic `NAME`, and writes to `NAME-out` up to which its store has seen them
/// all. It has code of its own at every place that Streams calls, and one of these at a time can be made to throw.
final class FailingProgram {
    enum Call {
        SOURCE_DESERIALIZER, TIMESTAMP_EXTRACTOR, PROCESSOR, PUNCTUATOR, REDUCER, STORE_SERIALIZER, STORE_DESERIALIZER,
        DESERIALIZER_IN_CACHE_FLUSH, TOPIC_CHOOSER, SINK_SERIALIZER, PARTITIONER, DESERIALIZATION_HANDLER,
        PROCESSING_HANDLER, PRODUCTION_HANDLER, HANDLER_IN_PRODUCER_CALLBACK,
        // These are made only when the task is closed and opened again.
        PROCESSOR_CLOSE, STORE_CLOSE, TASK_ASSIGNOR, STORE_BUILDER, STORE_INIT, RESTORE_START, RESTORE_CALLBACK,
        BATCH_RESTORED, RESTORE_END, STORE_COMMIT, PROCESSOR_SUPPLIER, PROCESSOR_INIT, STATE_LISTENER,
        // These need the FailingHooks.
        CLIENT_SUPPLIER, PRODUCER_PARTITIONER, SEND_INTERCEPTOR, ACKNOWLEDGEMENT_INTERCEPTOR, CONSUME_INTERCEPTOR,
        COMMIT_INTERCEPTOR,
        // These need a second instance.
        STANDBY_START, STANDBY_BATCH, STANDBY_SUSPENDED;

        boolean needsRestart() {
            return EnumSet.range(PROCESSOR_CLOSE, CLIENT_SUPPLIER).contains(this);
        }

        /// Whether this is only logged, and the work goes on.
        boolean tolerates(Throwable thrown) {
            return this == STATE_LISTENER || name().endsWith("_INTERCEPTOR") && thrown instanceof Exception;
        }
    }

    private record Fault(Call call, Throwable thrown) {}

    /// The topic of the results is to refuse a record of this size.
    static final int TOO_LARGE_BYTES = 2_000;
    private static final Serde<String> TEXT = Serdes.String();

    /// What the uncaught exception handler and the production exception handler were given.
    final List<Throwable> told = new CopyOnWriteArrayList<>();
    /// Whether a standby task has begun to read since a call threw last.
    volatile boolean standsBy;

    private final String name;
    private final AtomicReference<Fault> fault = new AtomicReference<>();
    private volatile Call lastPlanned;
    private volatile boolean restarts;
    private volatile String nextNumber;

    FailingProgram(String name) {
        this.name = name;
    }

    /// Has the call throw once, around the next record.
    void plan(Call call, Throwable thrown, int number) {
        told.clear();
        lastPlanned = call;
        nextNumber = String.valueOf(number);
        restarts = call.needsRestart();
        fault.set(new Fault(call, thrown));
    }

    boolean hasThrown() {
        return fault.get() == null;
    }

    private boolean isPlanned(Call call) {
        Fault planned = fault.get();
        return planned != null && planned.call == call;
    }

    /// Throws checked exceptions without declaring them, as Kotlin does.
    @SuppressWarnings("unchecked")
    <T, E extends Throwable> T at(Call call, T result) throws E {
        Fault planned = fault.get();
        if (planned == null || planned.call != call) return result;
        standsBy = false;
        // Several threads may make the same call at once.
        if (fault.compareAndSet(planned, null)) throw (E) planned.thrown;
        return result;
    }

    private void failIfPlanned(Call handler) {
        if (isPlanned(handler)) throw new IllegalArgumentException("a failure for the handler");
    }

    KafkaStreams instance(Properties settings) {
        settings.put("program", this);
        settings.put("deserialization.exception.handler", Reading.class);
        settings.put("processing.exception.handler", Processing.class);
        settings.put("production.exception.handler", Writing.class);
        settings.put("task.assignor.class", Assigning.class.getName());
        KafkaStreams streams = settings.containsKey("producer.interceptor.classes")
                ? new KafkaStreams(topology(), settings, new Supplying()) : new KafkaStreams(topology(), settings);
        streams.setGlobalStateRestoreListener(new Restoring());
        streams.setStandbyUpdateListener(new Restoring());
        streams.setStateListener((_, _) -> at(Call.STATE_LISTENER, null));
        streams.setUncaughtExceptionHandler(thrown -> {
            told.add(thrown);
            return StreamThreadExceptionResponse.REPLACE_THREAD;
        });
        return streams;
    }

    private Topology topology() {
        Serde<String> read = Serdes.serdeFrom(TEXT.serializer(), (_, bytes) -> {
            failIfPlanned(Call.DESERIALIZATION_HANDLER);
            return at(Call.SOURCE_DESERIALIZER, Lab.text(bytes));
        });
        Serde<String> stored = Serdes.serdeFrom((_, seen) -> at(Call.STORE_SERIALIZER, seen.getBytes()), (_, bytes) -> {
            String seen = Lab.text(bytes);
            return at(seen.equals(nextNumber) ? Call.DESERIALIZER_IN_CACHE_FLUSH : Call.STORE_DESERIALIZER, seen);
        });
        Serde<String> written = Serdes.serdeFrom((_, seen) -> {
            failIfPlanned(Call.PRODUCTION_HANDLER);
            if (isPlanned(Call.HANDLER_IN_PRODUCER_CALLBACK)) return new byte[TOO_LARGE_BYTES];
            return at(Call.SINK_SERIALIZER, seen.getBytes());
        }, TEXT.deserializer());
        StreamsBuilder builder = new StreamsBuilder();
        builder.addStateStore(new StoreBuild<>("own", Changelog.COMPACTED, _ -> at(Call.STORE_BUILDER, new Own())));
        builder.stream(name, Consumed.with(TEXT, read)
                        .withTimestampExtractor((record, _) -> at(Call.TIMESTAMP_EXTRACTOR, record.timestamp())))
                .processValues(() -> at(Call.PROCESSOR_SUPPLIER, new Passing()), "own")
                .groupByKey(Grouped.with(TEXT, TEXT))
                .reduce((seen, next) -> at(Call.REDUCER, follows(seen, next) ? next : seen),
                        Materialized.<String, String>as(Stores.inMemoryKeyValueStore("seen"))
                                .withKeySerde(TEXT).withValueSerde(stored))
                .toStream()
                .to((_, _, _) -> at(Call.TOPIC_CHOOSER, name + "-out"), Produced.with(TEXT, written)
                        .withStreamPartitioner((_, _, _, _) -> at(Call.PARTITIONER, Optional.empty())));
        return builder.build();
    }

    private static boolean follows(String seen, String next) {
        return Integer.parseInt(next) == Integer.parseInt(seen) + 1;
    }

    private final class Passing implements FixedKeyProcessor<String, String, String> {
        private FixedKeyProcessorContext<String, String> context;

        @Override
        public void init(FixedKeyProcessorContext<String, String> given) {
            context = at(Call.PROCESSOR_INIT, given);
            context.schedule(Duration.ofMillis(1), PunctuationType.STREAM_TIME, now -> at(Call.PUNCTUATOR, now));
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            if (restarts) {
                restarts = false;
                throw new TaskMigratedException("The test restarts the task.");
            }
            failIfPlanned(Call.PROCESSING_HANDLER);
            if (hasThrown()) context.commit();
            try {
                context.forward(at(Call.PROCESSOR, record));
            } catch (RuntimeException thrown) {
                // A small cache is flushed inside of forward. Its lost change must count although we catch it.
                if (lastPlanned != Call.DESERIALIZER_IN_CACHE_FLUSH) throw thrown;
            }
        }

        @Override
        public void close() {
            at(Call.PROCESSOR_CLOSE, null);
        }
    }

    private final class Own implements StateStore {
        @Override
        public String name() {
            return "own";
        }

        @Override
        public void init(StateStoreContext context, StateStore root) {
            context.register(at(Call.STORE_INIT, root), (key, _) -> at(Call.RESTORE_CALLBACK, key));
        }

        @Override
        public void flush() {
            at(Call.STORE_COMMIT, null);
        }

        @Override
        public void close() {
            at(Call.STORE_CLOSE, null);
        }

        @Override
        public boolean persistent() {
            return false;
        }

        @Override
        public boolean isOpen() {
            return true;
        }
    }

    private final class Restoring implements StateRestoreListener, StandbyUpdateListener {
        @Override
        public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
            at(Call.RESTORE_START, null);
        }

        @Override
        public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {
            at(Call.BATCH_RESTORED, null);
        }

        @Override
        public void onRestoreEnd(TopicPartition changelog, String store, long count) {
            at(Call.RESTORE_END, null);
        }

        @Override
        public void onUpdateStart(TopicPartition changelog, String store, long start) {
            standsBy = at(Call.STANDBY_START, true);
        }

        @Override
        public void onBatchLoaded(TopicPartition changelog, String store, TaskId task, long last, long count,
                long end) {
            at(Call.STANDBY_BATCH, null);
        }

        @Override
        public void onUpdateSuspended(TopicPartition changelog, String store, long last, long end, SuspendReason why) {
            at(Call.STANDBY_SUSPENDED, null);
        }
    }

    private final class Supplying extends DefaultKafkaClientSupplier {
        @Override
        public Producer<byte[], byte[]> getProducer(Map<String, Object> settings) {
            return super.getProducer(at(Call.CLIENT_SUPPLIER, settings));
        }
    }

    /// What Streams creates by its class name finds the program in the settings.
    public abstract static class Configured {
        FailingProgram program;

        public void configure(Map<String, ?> settings) {
            program = (FailingProgram) settings.get("program");
        }
    }

    public static final class Reading extends Configured implements DeserializationExceptionHandler {
        @Override
        public Response handleError(ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception why) {
            return program.at(Call.DESERIALIZATION_HANDLER, Response.fail());
        }
    }

    public static final class Processing extends Configured implements ProcessingExceptionHandler {
        @Override
        public Response handleError(ErrorHandlerContext context, Record<?, ?> record, Exception why) {
            return program.at(Call.PROCESSING_HANDLER, Response.fail());
        }
    }

    public static final class Writing extends Configured implements ProductionExceptionHandler {
        @Override
        @SuppressWarnings("rawtypes")
        public Response handleSerializationError(ErrorHandlerContext context, ProducerRecord record, Exception why,
                SerializationExceptionOrigin origin) {
            return program.at(Call.PRODUCTION_HANDLER, Response.fail());
        }

        @Override
        public Response handleError(ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception why) {
            program.told.add(why);
            return program.at(Call.HANDLER_IN_PRODUCER_CALLBACK, Response.fail());
        }
    }

    public static final class Assigning extends Configured implements TaskAssignor {
        @Override
        public TaskAssignment assign(ApplicationState state) {
            return program.at(Call.TASK_ASSIGNOR, new StickyTaskAssignor().assign(state));
        }
    }
}
