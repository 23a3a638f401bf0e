package moldau.broker.controller;

import java.util.List;
import java.util.function.IntSupplier;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.Printable;
import moldau.broker.config.InternalTopics;
import moldau.broker.config.TopicSettings;
import moldau.broker.logging.Seldom;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.Capability;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.ControllerImage;
import moldau.wire.Errors;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores `moldau.durability=fsync` on the internal topics while brokers of 1.0.0 run. Without that setting, those
/// flush only what another broker of 1.0.0 asks them to, so a topic's `fsync` would not cover its offsets and
/// transactions during a rolling upgrade. On the controller's loop.
///
/// A starting broker stays fenced until the setting is stored. So whoever knows it as a leader knows the setting too.
public final class InternalFlushUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(InternalFlushUpgrade.class);
    private static final String KEY = TopicSettings.MOLDAU_DURABILITY.key();
    private static final byte SET = 0;
    /// Each refusal makes an entry in the audit log.
    private static final long PAUSE_MS = 5_000;

    private final ControllerChannel controller;
    private final IntSupplier controllerId;
    private final Loop loop;
    private final Clock clock;
    private final Seldom refusals;
    private long nextAskMs = Long.MIN_VALUE;

    /// @param controllerId gives the id of the active controller
    public InternalFlushUpgrade(ControllerChannel controller, IntSupplier controllerId, Loop loop, Clock clock) {
        this.controller = controller;
        this.controllerId = controllerId;
        this.loop = loop;
        this.clock = clock;
        this.refusals = new Seldom(clock);
    }

    /// Asks the controller for the settings that `image` lacks.
    ///
    /// @return whether it lacks none
    public boolean ensure(ClusterImage image) {
        if (!isNeeded(image)) return true;
        List<String> lacking = InternalTopics.ALL.stream()
                .filter(name -> image.topic(name) != null)
                .filter(name -> !InternalTopics.DURABILITY.equals(image.config(ConfigResource.topic(name)).get(KEY)))
                .toList();
        if (!lacking.isEmpty() && clock.nowMs() >= nextAskMs) ask(lacking);
        return lacking.isEmpty();
    }

    private boolean isNeeded(ClusterImage image) {
        return hasOlderBroker(image) && hasTopicWithOwnDurability(image) && !isControlledByApache(image);
    }

    private static boolean hasOlderBroker(ClusterImage image) {
        for (var each : image.brokers()) {
            BrokerImage broker = each.getValue();
            if (!broker.fenced() && broker.isMoldau() && !broker.has(Capability.INTERNAL_FLUSH)) return true;
        }
        return false;
    }

    /// Otherwise, each broker flushes either all of its topics or none.
    private static boolean hasTopicWithOwnDurability(ClusterImage image) {
        for (var each : image.configs()) {
            if (each.getKey().type() == ConfigResource.TOPIC && each.getValue().has(KEY)) return true;
        }
        return false;
    }

    /// Apache Kafka refuses a setting that it does not know.
    private boolean isControlledByApache(ClusterImage image) {
        return image.controllers().get(controllerId.getAsInt()) instanceof ControllerImage active
                && !active.features().has(BrokerImage.MOLDAU_FEATURE);
    }

    private void ask(List<String> topics) {
        nextAskMs = Long.MAX_VALUE;
        var fsync = List.of(new IncrementalAlterConfigsRequest.Config(KEY, SET, InternalTopics.DURABILITY));
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(topics.stream()
                .map(name -> new IncrementalAlterConfigsRequest.Resource(ConfigResource.TOPIC, name, fsync)).toList());
        controller.ask(request, request.api().versionMax(), loop,
                answer -> answered((IncrementalAlterConfigsResponse) answer));
    }

    private void answered(IncrementalAlterConfigsResponse answer) {
        nextAskMs = Long.MIN_VALUE;
        for (var each : answer.responses()) {
            if (each.errorCode() == Errors.NONE) continue;
            nextAskMs = clock.nowMs() + PAUSE_MS;
            if (!refusals.isDue(each.resourceName())) continue;
            String why = each.errorMessage() == null ? Errors.message(each.errorCode()) : each.errorMessage();
            LOG.warn("Brokers of 1.0.0 need a setting that the controller has refused ({}). A starting broker waits for"
                    + " it. As an administrator, run: moldau topic alter {} -c {}=fsync",
                    Printable.of(why), each.resourceName(), KEY);
        }
    }
}
