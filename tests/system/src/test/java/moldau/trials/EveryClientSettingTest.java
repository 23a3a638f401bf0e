package moldau.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import moldau.base.settings.IgnoredSettings;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.base.settings.Settings;
import moldau.client.common.config.ConfigException;
import moldau.client.config.AdminSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.IgnoredClientSettings;
import moldau.client.config.ProducerSettings;
import moldau.client.consumer.KafkaShareConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Every setting of a client is read by a class of that client, or is listed in [IgnoredClientSettings] with its
/// reason. `EverySettingTest` does the same for a node.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class EveryClientSettingTest {
    private static final String CLIENT = "moldau.client.";
    /// The beginnings of the names of the classes that all clients share.
    private static final List<String> SHARED = List.of(CLIENT + "net.", CLIENT + "engine.metrics.",
            CLIENT + "common.security.", "moldau.base.tls.", "moldau.wire.sasl.Credentials",
            "moldau.wire.sasl.TokenSource", "moldau.wire.sasl.ProviderHttp", "moldau.wire.sasl.Tickets");
    /// These are read by key, which the compiler copies into the reader, so that no class file shows it. Most name
    /// plug-ins, whose own tests show that they are loaded.
    private static final Set<String> READ_BY_KEY = Set.of("config.providers", "interceptor.classes", "key.serializer",
            "value.serializer", "key.deserializer", "value.deserializer", "security.providers",
            "sasl.oauthbearer.scope.claim.name", "sasl.oauthbearer.sub.claim.name");
    /// Reads settings only to refuse combinations of them.
    private static final String JUDGE = "checkAsKafka";

    /// The field is not static, because it would stay in the heap of all tests that run later in this process.
    private final JavaClasses classes = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("moldau.client", "moldau.base.tls", "moldau.wire.sasl");

    @Test
    void producer() throws IllegalAccessException {
        Set<String> read = readBy("producer.", "engine.producer.");
        assertEquals(List.of(), complaints(ProducerSettings.TABLE, read, IgnoredClientSettings.PRODUCER));
    }

    @Test
    void consumer() throws IllegalAccessException {
        Set<String> read = readBy("Consumer", "consumer.KafkaConsumer", "consumer.ConsumerPlugins", "engine.Consumer",
                "engine.consumer.", "engine.group.");
        assertEquals(List.of(), complaints(ConsumerSettings.TABLE, read, IgnoredClientSettings.CONSUMER));
    }

    @Test
    void shareConsumer() throws IllegalAccessException {
        Set<String> read =
                readBy("consumer.KafkaShareConsumer", "consumer.ConsumerPlugins", "engine.Consumer", "engine.share.");
        for (Setting<?> each : ConsumerSettings.TABLE.all()) {
            if (!read.contains(each.key()) && isRefusedByShareConsumer(each.key())) read.add(each.key());
        }
        assertEquals(List.of(), complaints(ConsumerSettings.TABLE, read, IgnoredClientSettings.SHARE_CONSUMER));
    }

    private static boolean isRefusedByShareConsumer(String key) {
        try {
            new KafkaShareConsumer<>(Map.<String, Object>of(key, "1", "group.id", "g")).close();
            return false;
        } catch (ConfigException refused) {
            return refused.getMessage().startsWith("Remove " + key);
        }
    }

    @Test
    void admin() throws IllegalAccessException {
        assertEquals(List.of(),
                complaints(AdminSettings.TABLE, readBy("engine.admin.", "admin."), IgnoredClientSettings.ADMIN));
    }

    @Test
    void theCheckFindsASettingThatIsNotReadAndOneThatIsListedInVain() throws IllegalAccessException {
        var table = new SettingTable().include(AdminSettings.TABLE);
        table.add(Setting.ofInt("forgotten.ms", 1));
        assertEquals(List.of("retries is read and listed", "forgotten.ms is neither read nor listed"), complaints(
                table, readBy("engine.admin.", "admin."),
                IgnoredClientSettings.ADMIN.and("none", AdminSettings.RETRIES)));
    }

    @Test
    void whoeverAsksForSomethingThatHasNoEffectIsTold() {
        Settings settings = Settings.parse(AdminSettings.TABLE, Map.of("metadata.max.age.ms", "1", "retries", "1",
                "sasl.kerberos.kinit.cmd", "/usr/bin/kinit")).orThrow();
        assertEquals(List.of("metadata.max.age.ms has no effect: the admin client asks for metadata whenever a call"
                + " needs it."), IgnoredClientSettings.ADMIN.warnings(settings));
    }

    private static List<String> complaints(SettingTable table, Set<String> read, IgnoredSettings listed) {
        var complaints = new ArrayList<String>();
        for (Setting<?> each : table.all()) {
            boolean isListed = !listed.why(each.key()).isEmpty();
            if (read.contains(each.key()) != isListed) continue;
            complaints.add(each.key() + (isListed ? " is read and listed" : " is neither read nor listed"));
        }
        return complaints;
    }

    /// The keys of the settings that the shared classes and these use outside of declarations.
    private Set<String> readBy(String... own) throws IllegalAccessException {
        List<String> readers = Stream.concat(SHARED.stream(), Stream.of(own).map(each -> CLIENT + each)).toList();
        var keys = new HashSet<>(READ_BY_KEY);
        for (JavaClass reader : classes) {
            if (readers.stream().noneMatch(reader.getName()::startsWith)) continue;
            for (JavaFieldAccess access : reader.getFieldAccessesFromSelf()) {
                JavaField field = access.getTarget().resolveMember().orElse(null);
                boolean counts = field != null && field.getRawType().isEquivalentTo(Setting.class)
                        && !Set.of("<clinit>", JUDGE).contains(access.getOrigin().getName());
                if (counts) keys.add(((Setting<?>) field.reflect().get(null)).key());
            }
        }
        return keys;
    }
}
