package moldau.trials.contract;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueStore;

/// Notes which of the application's objects Streams calls, and what follows when one of them throws.
final class StreamsCallbacks {
    private static final List<String> PLACES = List.of("source.deserialize", "extract", "init", "process a",
            "punctuate", "store.serialize", "partitioner", "sink.serialize", "close", "default key.configure",
            "onRestoreStart of rows", "onRestoreEnd of rows", "onRestoreStart of names");

    private final List<Throwable> faults = List.of(new IllegalStateException(), new ClassCastException(),
            new SerializationException(), new StreamsException("planned"), new IOException(), new AssertionError());
    private final ContractRun run;
    private final SpiedApplication application;

    StreamsCallbacks(ContractRun run) {
        this.run = run;
        this.application = new SpiedApplication(run, run.choose("disk", List.of(false, false, true)));
    }

    void run() {
        run.cluster().write(application.input, "a", "b", "c");
        try (application) {
            if (run.choose("fails", List.of(false, true, true, true))) withFault();
            else withRestart();
        }
    }

    private void withRestart() {
        StreamsSpy spy = application.spy;
        var store = new AtomicReference<KeyValueStore<String, String>>();
        spy.trap("init", () -> {
            store.set(application.context.getStateStore(SpiedApplication.STORE));
            askContext("init");
        });
        spy.trap("punctuate", () -> askContext("a punctuator"));
        spy.trap("process a", () -> application.context.commit());
        spy.trap("process b", () -> {
            askContext("process");
            run.await("the requested commit is made before the next record", () -> application.committed() > 0);
        });
        spy.trap("close", () -> store.get().put("closed", "yes"));
        application.create().start();
        application.settle(3);
        application.close();
        run.see("stores after close", application.storesOnDisk());
        application.create().start();
        application.settle(3);
        run.see("rows after a restart", application.keys(SpiedApplication.STORE));
        run.see("unlogged rows after a restart", application.keys(SpiedApplication.UNLOGGED));
        application.close();
        spy.calls.forEach(each -> run.see(each, "called"));
    }

    private void askContext(String where) {
        var context = application.context;
        run.call(where + ", recordMetadata", () -> context.recordMetadata().map(it -> it.topic() + "@" + it.offset()));
        run.call(where + ", currentStreamTimeMs", () -> Long.signum(context.currentStreamTimeMs()));
        run.call(where + ", taskId", context::taskId);
        run.call(where + ", appConfigs", () -> context.appConfigs().get("commit.interval.ms").getClass());
        run.call(where + ", an unknown store", () -> context.getStateStore("unknown"));
        run.call(where + ", a global store",
                () -> context.<StateStore>getStateStore(SpiedApplication.GLOBAL).isOpen());
    }

    private void withFault() {
        String place = run.choose("place", PLACES);
        Throwable fault = run.choose("fault", faults);
        for (String handler : List.of("deserialization", "processing", "serialization")) {
            if (run.chance(handler)) application.spy.resuming.add(handler);
        }
        if (run.choose("replaces", List.of(false, false, true))) application.replaceFailedThreads();
        application.spy.trap(place, () -> throwUnchecked(fault));
        String subject = fault.getClass().getSimpleName() + " in " + place + ", ";
        run.call(subject + "start", () -> {
            application.create().start();
            application.settle(3);
            return application.streams.state() + " with " + application.keys(SpiedApplication.STORE);
        });
        // After a start that has failed, the instance ends by itself.
        application.settle(3);
        application.close();
        run.see(subject + "the last state", application.streams.state());
        run.see(subject + "handlers", application.spy.calls.stream().filter(it -> it.contains("handler")).toList());
        run.see(subject + "uncaught", application.failures.stream().limit(1).map(it -> chain(it, fault)).toList());
    }

    /// Uncaught exception handlers mostly look at the exception, or at its direct cause.
    private static String chain(Throwable thrown, Throwable fault) {
        if (thrown == null) return "nothing";
        if (thrown == fault) return "the fault";
        return (thrown instanceof StreamsException ? "StreamsException" : thrown.getClass().getSimpleName()) + " of "
                + chain(thrown.getCause(), fault);
    }

    /// Throws checked exceptions as Kotlin and Scala do.
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUnchecked(Throwable fault) throws T {
        throw (T) fault;
    }
}
