package moldau.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import moldau.balance.MoveHistory;
import moldau.balance.MoveThrottles;
import moldau.balance.plan.BalancePolicy;
import moldau.base.settings.IgnoredSettings;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.GroupSettings;
import moldau.broker.config.RouteSettings;
import moldau.broker.config.TopicDefaults;
import moldau.broker.config.TopicSettings;
import moldau.broker.config.WithoutEffect;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every setting of a node is obeyed somewhere, or whoever gives it is told that it has no effect
/// and why. Found in the classes: who reads the handle of a setting obeys it, unless it only judges
/// the value.
@Tag("long")
class EverySettingTest {
    private static final String CONFIG = "moldau.broker.config.";
    private static final String SECURITY = "moldau.base.settings.SecuritySettings";
    /// Obeyed without a reader: by the controller, which knows keys only; as another name; by
    /// refusing to start; by allowing a combination of settings that is refused without it.
    private static final Set<String> OTHERWISE = Set.of("unclean.leader.election.enable",
            "moldau.topic.undelete.hours", "broker.id", "authorizer.class.name", "moldau.remote.compact");

    /// Read settings only to refuse a value or to show a default.
    private static final Set<String> SHOWS_OR_JUDGES = Set.of("Protection", "GroupBounds", "GroupConfigs");

    /// Read settings of who logs in. What a node logs in with stands under its listener's prefix.
    private static final Set<String> ASKING = Set.of("moldau.wire.sasl.Credentials");

    /// What is read of each table, by key.
    private final Set<String> ofTopics = new HashSet<>();
    private final Set<String> ofGroups = new HashSet<>();
    private final Set<String> ofBrokers = new HashSet<>();

    @Test
    void aSettingIsObeyedOrWarnedOf() throws IllegalAccessException {
        for (JavaClass each : new ClassFileImporter()
                .withImportOption(at -> !at.contains("/test/") && !at.contains("/test-classes/"))
                .importPackages("moldau.broker", "moldau.server", "moldau.base.tls", "moldau.wire.sasl")) {
            for (JavaFieldAccess access : each.getFieldAccessesFromSelf()) note(each, access);
        }
        // The planner is a client, and reads its settings by their keys.
        ofBrokers.addAll(BalancePolicy.KEYS);
        ofBrokers.addAll(List.of(MoveThrottles.OWN_RATE, MoveHistory.SETTING));
        ofTopics.add(BalancePolicy.PINNED);
        // The controller and the commands share the format of a mirrored topic's settings, and read them by their keys.
        ofTopics.addAll(List.of(TopicMirror.NAME, TopicMirror.SOURCE_ID, TopicMirror.SINCE_MS, TopicMirror.STARTS,
                TopicMirror.CLOSING, TopicMirror.ACCEPTED, TopicMirror.PROMOTED_AT, TopicMirror.EPOCH_MIN,
                TopicMirror.MOVED_TO));
        // A backup is a client too.
        ofBrokers.add(BrokerSettings.MOLDAU_BACKUP_REQUIRE_ENCRYPTION.key());
        check(BrokerSettings.TABLE, this::isObeyed, WithoutEffect.BROKER);
        check(TopicSettings.TABLE, key -> ofTopics.contains(key) || OTHERWISE.contains(key), WithoutEffect.TOPIC);
        check(GroupSettings.TABLE, ofGroups::contains, WithoutEffect.GROUP);

        var larger = new SettingTable().include(TopicSettings.TABLE);
        larger.add(Setting.ofInt("forgotten.ms", 1));
        var failure = assertThrows(AssertionError.class, () -> check(larger, ofTopics::contains, WithoutEffect.TOPIC));
        assertTrue(failure.getMessage().contains("forgotten.ms"), failure.getMessage());
    }

    private static void check(SettingTable table, Predicate<String> isRead, IgnoredSettings listed) {
        var silent = new ArrayList<String>();
        var warnedOfInVain = new ArrayList<String>();
        for (Setting<?> each : table.all()) {
            boolean isObeyed = isRead.test(each.key());
            boolean isWarnedOf = !listed.why(each.key()).isEmpty();
            if (!isObeyed && !isWarnedOf) silent.add(each.key());
            if (isObeyed && isWarnedOf) warnedOfInVain.add(each.key());
        }

        assertEquals(List.of(), silent, "neither obeyed nor named in WithoutEffect");
        assertEquals(List.of(), warnedOfInVain, "obeyed by now: take them out of WithoutEffect");
    }

    private void note(JavaClass reader, JavaFieldAccess access) throws IllegalAccessException {
        JavaField field = (JavaField) access.getTarget().resolveMember().orElse(null);
        if (field == null) return;
        boolean isRoute = field.getRawType().isEquivalentTo(RouteSettings.class);
        if (!isRoute && !field.getRawType().isEquivalentTo(Setting.class)) return;
        // A field of an object holds a setting that was read from its table elsewhere.
        if (!field.getModifiers().contains(JavaModifier.STATIC)) return;
        String table = field.getOwner().getName();
        boolean judges = reader.getName().startsWith(CONFIG)
                && (reader.getSimpleName().endsWith("Checks")
                        || SHOWS_OR_JUDGES.contains(reader.getSimpleName()));
        boolean declares = access.getOrigin().getName().equals("<clinit>");
        if (judges || declares || !table.startsWith(CONFIG) && !table.equals(SECURITY)) return;
        if (isRoute) {
            var handle = field.reflect();
            handle.setAccessible(true);
            var route = (RouteSettings) handle.get(null);
            ofBrokers.addAll(List.of(route.proxy().key(), route.truststore().key(), route.password().key()));
            return;
        }
        String key = ((Setting<?>) field.reflect().get(null)).key();
        if (table.equals(SECURITY)) {
            if (!ASKING.contains(reader.getName())) ofBrokers.add(key);
            return;
        }
        switch (table.substring(CONFIG.length())) {
            case "TopicSettings" -> ofTopics.add(key);
            case "GroupSettings" -> ofGroups.add(key);
            default -> ofBrokers.add(key);
        }
    }

    private boolean isObeyed(String key) {
        if (ofBrokers.contains(key) || OTHERWISE.contains(key)) return true;
        for (Setting<?> each : TopicSettings.TABLE.all()) {
            boolean isIts = TopicDefaults.synonym(each.key()).equals(key);
            if (isIts && ofTopics.contains(each.key())) return true;
        }
        for (Setting<?> each : GroupSettings.TABLE.all()) {
            // `group.consumer.min.session.timeout.ms` bounds `consumer.session.timeout.ms`.
            String plain = key.replaceFirst("^group\\.", "").replaceFirst("^(\\w+)\\.(min|max)\\.", "$1.");
            boolean isIts = key.startsWith("group.")
                    && List.of(each.key(), each.key().replace(".num.", ".")).contains(plain);
            if (isIts && ofGroups.contains(each.key())) return true;
        }
        return false;
    }
}
