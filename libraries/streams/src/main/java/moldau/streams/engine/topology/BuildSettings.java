package moldau.streams.engine.topology;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.streams.StreamsConfig;
import moldau.streams.TopologyConfig;
import moldau.streams.errors.TopologyException;
import moldau.streams.processor.ConnectedStoreProvider;
import moldau.streams.processor.api.FixedKeyProcessorSupplier;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.ProcessorWrapper;

/// The settings that apply while a topology is being built.
///
/// @param topologyName null if it has none
/// @param wrapper null if processors are not wrapped
/// @param wantsExplicitNames whether stores and topics with generated names are rejected
/// @param hasFormerNames whether names are generated as in the first release: see [FormerNames]
/// @param distrustsProcessors whether optimizations assume that custom processors change keys and values
/// @param stores the settings for DSL stores, which override the application's
public record BuildSettings(String topologyName, ProcessorWrapper wrapper, boolean wantsExplicitNames,
        boolean hasFormerNames, boolean distrustsProcessors, Map<String, Object> stores) {
    private static final String NO_WRAPPER = ".streams.processor.internals.NoOpProcessorWrapper";

    /// Returns the defaults, for a topology that is built without a `TopologyConfig`.
    public static BuildSettings none() {
        return new BuildSettings(null, null, false, FormerNames.areRequested(Map.of()), false, Map.of());
    }

    public static BuildSettings of(TopologyConfig config) {
        Map<String, Object> given = config.originals();
        
        boolean choosesStores = given.containsKey(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG)
                || given.containsKey(StreamsConfig.DEFAULT_DSL_STORE_CONFIG);
        return new BuildSettings(config.topologyName,
                config.getConfiguredInstance(StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG, ProcessorWrapper.class),
                config.ensureExplicitInternalResourceNaming,
                FormerNames.areRequested(given),
                TopologyConfig.InternalConfig.getBoolean(
                        given, TopologyConfig.InternalConfig.ENABLE_PROCESS_PROCESSVALUE_FIX, false),
                choosesStores ? given : Map.of());
    }

    /// The application's settings, with this topology's choice of stores.
    Map<String, Object> over(StreamsConfig application) {
        Map<String, Object> all = new HashMap<>(application.originals());
        if (stores.isEmpty()) return all;
        for (String key : List.of(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG, StreamsConfig.DEFAULT_DSL_STORE_CONFIG)) {
            all.compute(key, (_, _) -> stores.get(key));
        }
        return all;
    }

    /// @throws TopologyException if the application names a wrapper that the topology was built without. It may be what
    ///     masks or encrypts records
    void checkWrapperOf(StreamsConfig application) {
        Object named = application.originals().get(StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG);
        // Spring Cloud Stream passes the defaults of Kafka Streams, among them the wrapper that does nothing.
        if (wrapper != null || named == null || named.toString().strip().endsWith(NO_WRAPPER)) return;
        throw new TopologyException(StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG + " is set, but the topology was built"
                + " without it, so no processor is wrapped. Also pass the settings to the StreamsBuilder or Topology,"
                + " as new TopologyConfig(new StreamsConfig(settings)), or remove the setting.");
    }

    /// The same node, with the wrapper around its processors.
    TopologyNode.Worker wrapped(TopologyNode.Worker worker) {
        if (wrapper == null) return worker;
        ConnectedStoreProvider supplier = switch (worker.supplier()) {
            case ProcessorSupplier<?, ?, ?, ?> any -> wrapper.wrapProcessorSupplier(worker.name(), any);
            case FixedKeyProcessorSupplier<?, ?, ?> any -> wrapper.wrapFixedKeyProcessorSupplier(worker.name(), any);
            default -> worker.supplier();
        };
        return new TopologyNode.Worker(worker.name(), supplier, worker.parents());
    }
}
