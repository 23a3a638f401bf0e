package moldau.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.Test;

class WithoutEffectTest {
    private final ClusterFold fold = new ClusterFold(ClusterImage.EMPTY);

    private List<String> set(ConfigResource resource, String key, String value) {
        fold.apply(new ConfigRecord(resource.type(), resource.name(), key, value));
        return WithoutEffect.warnings(fold.publish()).stream().map(each -> each.split(":")[0]).toList();
    }

    @Test
    void aSettingThatIsChangedOnARunningClusterIsNamedOnce() {
        ConfigResource group = ConfigResource.group("g");

        assertEquals(List.of("streams.num.warmup.replicas of group g has no effect"),
                set(group, "streams.num.warmup.replicas", "1"));
        assertEquals(List.of(), set(group, "consumer.session.timeout.ms", "50000"));
        assertEquals(List.of(), set(group, "streams.num.warmup.replicas", null));
        assertEquals(List.of("background.threads of all brokers has no effect"),
                set(ConfigResource.ALL_BROKERS, "background.threads", "12"));
        assertEquals(List.of("num.io.threads of broker 1 has no effect"),
                set(ConfigResource.broker(1), "num.io.threads", "12"));
        assertEquals(List.of("sasl.login.refresh.window.factor of broker 1 has no effect"),
                set(ConfigResource.broker(1), "sasl.login.refresh.window.factor", "0.6"));
    }
}
