package moldau.trials.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.settings.Setting;
import moldau.base.sim.Chance;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ClientMetricsSettings;
import moldau.broker.config.GroupSettings;
import moldau.broker.config.TopicSettings;
import org.junit.jupiter.api.Test;

class SettingValuesTest {
    private static Set<String> drawn(Setting<?> setting) {
        var chance = new Chance(0, "values", 0);
        return Stream.generate(() -> SettingValues.draw(setting, chance)).limit(200).collect(Collectors.toSet());
    }

    @Test
    void bothEndsAndValuesBetweenThemAreDrawnAndNoOthers() {
        Setting<Integer> setting = Setting.ofInt("some.ms", 50).between(7, 100_000);

        Set<String> values = drawn(setting);

        assertTrue(values.containsAll(List.of("7", "100000")), values::toString);
        assertTrue(values.size() > 10, values::toString);
        assertTrue(values.stream().allMatch(setting::accepts), values::toString);
    }

    @Test
    void aSettingWithoutLimitsGetsTheEndsOfItsType() {
        assertTrue(drawn(Setting.ofLong("some.ms")).containsAll(List.of("" + Long.MIN_VALUE, "" + Long.MAX_VALUE)));
        assertTrue(drawn(Setting.ofShort("some", 1)).containsAll(List.of("-32768", "32767")));
    }

    @Test
    void thereIsAValueForEverySetting() {
        List<String> without = Stream.of(BrokerSettings.TABLE, TopicSettings.TABLE, GroupSettings.TABLE,
                        ClientMetricsSettings.TABLE).flatMap(each -> each.all().stream())
                .filter(each -> SettingValues.notable(each).isEmpty()).map(Setting::key).toList();

        assertEquals(List.of(), without);
    }
}
