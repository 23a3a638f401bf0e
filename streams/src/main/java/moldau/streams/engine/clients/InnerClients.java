package moldau.streams.engine.clients;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.Admin;
import moldau.client.Assignor;
import moldau.client.Consumer;
import moldau.client.Producer;
import moldau.client.Shape;
import moldau.client.config.AdminSettings;
import moldau.client.engine.consumer.ConsumerMetrics;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.client.engine.producer.ProducerMetrics;
import moldau.client.net.Links;
import moldau.streams.AutoOffsetReset;
import moldau.streams.KafkaClientSupplier;
import moldau.streams.StreamsConfig;
import moldau.streams.processor.internals.DefaultKafkaClientSupplier;

/// Opens the clients of an instance. Their names are made as in Kafka Streams, for quotas and dashboards go by them.
public final class InnerClients {
    /// Settings that only clients with Kafka's interfaces obey.
    private static final List<String> HOOKS = List.of("interceptor.classes", "partitioner.class");
    private static final String BRIEF_MS = "5000";

    private final StreamsConfig config;
    private final InnerClientSettings settings;
    private final World world;
    private final KafkaClientSupplier supplier;

    public InnerClients(StreamsConfig config, World world, KafkaClientSupplier supplier) {
        this.config = config;
        this.settings = new InnerClientSettings(config);
        this.world = world;
        this.supplier = supplier;
    }

    public static String adminId(String instance) {
        return instance + "-admin";
    }

    public static String consumerId(String thread) {
        return thread + "-consumer";
    }

    public static String restoreConsumerId(String thread) {
        return thread + "-restore-consumer";
    }

    public static String producerId(String thread) {
        return thread + "-producer";
    }

    public Admin admin(String instance) {
        Settings parsed = Settings.parse(AdminSettings.TABLE, settings.admin(adminId(instance)).texts()).orThrow();
        return new Admin(Links.of(world, parsed, parsed.get(AdminSettings.DEFAULT_API_TIMEOUT_MS)));
    }

    /// For an errand after the instance has ended, which is not worth waiting long for.
    public static Admin briefAdmin(StreamsConfig config, String instance) {
        Map<String, String> texts = new InnerClientSettings(config).admin(adminId(instance)).texts();
        texts.putAll(Map.of("default.api.timeout.ms", BRIEF_MS, "request.timeout.ms", BRIEF_MS));
        return Admin.open(texts);
    }

    /// The member of the application's group.
    ///
    /// @param number of the thread, from 1
    public TaskConsumer consumer(String thread, int number) {
        InnerClientSettings.OfClient its = settings.consumer(consumerId(thread), number);
        if (isPlain(its)) return plain(its);
        AtomicReference<Assignor> assignor = new AtomicReference<>();
        Map<String, Object> all = its.objects();
        all.put("partition.assignment.strategy", SuppliedAssignor.class.getName());
        all.put(SuppliedAssignor.SETTING, assignor);
        return new SuppliedTaskConsumer(supplier.getConsumer(all), assignor);
    }

    public TaskConsumer restoreConsumer(String thread) {
        InnerClientSettings.OfClient its = settings.reader(restoreConsumerId(thread), "restore.consumer.");
        return isPlain(its) ? plain(its) : new SuppliedTaskConsumer(supplier.getRestoreConsumer(its.objects()), null);
    }

    public TaskConsumer globalConsumer(String instance) {
        InnerClientSettings.OfClient its = settings.reader(instance + "-global-consumer", "global.consumer.");
        return isPlain(its) ? plain(its) : new SuppliedTaskConsumer(supplier.getGlobalConsumer(its.objects()), null);
    }

    /// Follows the changes of a store for one who asked over HTTP.
    public Consumer queryConsumer(String instance) {
        return Consumer.open(world, settings.reader(instance + "-query-consumer", "restore.consumer.").texts());
    }

    /// @param processId of the instance: under exactly-once, it takes its own transactions over
    public TaskProducer producer(String thread, int number, UUID processId) {
        InnerClientSettings.OfClient its = settings.producer(producerId(thread), number, processId);
        if (!isPlain(its)) {
            return new SuppliedTaskProducer(() -> supplier.getProducer(its.objects()), config.exactlyOnce());
        }
        return counted("kafka.producer", its, registry ->
                new PlainTaskProducer(Producer.open(world, its.texts(), new ProducerMetrics(registry)), registry));
    }

    private TaskConsumer plain(InnerClientSettings.OfClient its) {
        String group = its.texts().get("group.id");
        return counted("kafka.consumer", its, registry -> {
            ConsumerMetrics counters = new ConsumerMetrics(registry, group != null);
            return new PlainTaskConsumer(
                    Consumer.open(world, its.texts(), Shape.RECEIVED, List.of(), counters), group, registry, counters);
        });
    }

    /// Opens a client with metrics and reporters of its own, as one of Kafka's has.
    private static <C> C counted(String namespace, InnerClientSettings.OfClient its, Function<ClientRegistry, C> open) {
        ClientRegistry registry = new ClientRegistry(namespace, its.texts().get("client.id"), its.objects());
        try {
            return open.apply(registry);
        } catch (RuntimeException failure) {
            registry.close();
            throw failure;
        }
    }

    private boolean isPlain(InnerClientSettings.OfClient its) {
        Map<String, String> texts = its.texts();
        return supplier.getClass() == DefaultKafkaClientSupplier.class
                && HOOKS.stream().allMatch(each -> texts.getOrDefault(each, "").isEmpty());
    }

    /// Where sources begin that neither have a committed offset nor say it themselves: `auto.offset.reset`.
    public AutoOffsetReset reset() {
        String policy = settings.consumer("", 1).texts().get("auto.offset.reset");
        return switch (policy) {
            case "earliest" -> AutoOffsetReset.earliest();
            case "latest" -> AutoOffsetReset.latest();
            case "none" -> AutoOffsetReset.none();
            // The consumer has refused anything else than by_duration:DURATION.
            default -> AutoOffsetReset.byDuration(Duration.parse(policy.substring(policy.indexOf(':') + 1)));
        };
    }

    /// Whether the threads have names in their group that outlast them: `group.instance.id`.
    public boolean isStatic() {
        return settings.consumer("", 1).texts().containsKey("group.instance.id");
    }

    /// Whether results go as soon as there is nothing else to do. Not if the program says how long they are to
    /// wait, and not if nobody may read them before they are committed.
    public boolean sendsWhenIdle() {
        boolean isSet = config.originals().containsKey("linger.ms")
                || config.originalsWithPrefix("producer.").containsKey("linger.ms");
        return !isSet && !config.exactlyOnce();
    }
}
