package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.settings.Limit;
import moldau.base.settings.Secret;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.client.config.AdminSettings;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.Given;
import moldau.client.config.ProducerSettings;
import moldau.client.net.BootstrapAddresses;
import org.apache.kafka.clients.ClientDnsLookup;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;

/// Every value that Apache Kafka's parser accepts for a client setting is accepted by ours, with the same meaning.
class SettingSpellingsTest {
    private static final List<Object> ANY = List.of("", " ", "0", "1", "-1", "-2", "+5", "007", " 9 ", "\t17\n", "22",
            "900", "5000", "32767", "2147483647", "-2147483648", "9223372036854775807", "0.5", ".2", "1.", "1e-1",
            "0.7d", "0x1p-1", "NaN", "\u0663", "true", "FALSE", " True ", "a", "a,b", "a, b", " a ,b ", "a,,b", "a,",
            "a,a", "a b", "by_duration:PT1H", "by_duration:p1dt2h", "by_duration:PT0S", "BY_DURATION:PT1H",
            "earliest", "EARLIEST", "latest", "None", 0, 1, 6000, -1, 5L, (short) 60, 0.6, 0.75f, true, List.of(),
            List.of("a", "b"), List.of(String.class), String.class);

    private final List<String> differences = new ArrayList<>();
    private int accepted;

    @Test
    void everyValueThatApacheAcceptsMeansTheSame() {
        compare(ProducerConfig.configDef(), ProducerSettings.TABLE);
        compare(ConsumerConfig.configDef(), ConsumerSettings.TABLE);
        compare(AdminClientConfig.configDef(), AdminSettings.TABLE);
        assertEquals("", String.join("\n", new LinkedHashSet<>(differences)));
        assertTrue(accepted > 5000, accepted + " values were compared");
    }

    private void compare(ConfigDef apache, SettingTable table) {
        for (ConfigDef.ConfigKey key : apache.configKeys().values()) {
            if (!table.has(key.name)) {
                differences.add(key.name + " is not declared");
                continue;
            }
            Setting<?> setting = table.get(key.name);
            for (Object value : values(setting)) compare(key, setting, value);
        }
    }

    private static Set<Object> values(Setting<?> setting) {
        var all = new LinkedHashSet<>(ANY);
        List<String> words = switch (setting.limit()) {
            case Limit.OneOf(List<String> it) -> it;
            case Limit.OneOfIgnoringCase(List<String> it) -> it;
            default -> List.of();
        };
        for (String each : words) {
            all.addAll(List.of(each, each.toUpperCase(Locale.ROOT), each.toLowerCase(Locale.ROOT), " " + each + " "));
        }
        if (setting.limit() instanceof Limit.Range(long min, long max)) {
            Stream.of(min - 1, min, max, max + 1).forEach(each -> all.add(each.toString()));
        }
        return all;
    }

    private void compare(ConfigDef.ConfigKey key, Setting<?> setting, Object value) {
        Object expected;
        try {
            expected = ConfigDef.parseType(key.name, value, key.type);
            if (key.validator != null) key.validator.ensureValid(key.name, expected);
        } catch (RuntimeException refused) {
            return;
        }
        accepted++;
        String found;
        try {
            found = plain(new Given(Map.of(key.name, value)).get(setting));
        } catch (RuntimeException refused) {
            found = "refused";
        }
        if (!found.equals(plain(expected))) differences.add(key.name + "=<" + value + "> is " + found);
    }

    /// Both clients drop the repeated items of a list.
    private static String plain(Object value) {
        return switch (value) {
            case Password password -> password.value();
            case Secret secret -> secret.reveal();
            case Class<?> type -> type.getName();
            case Collection<?> items -> items.stream().map(SettingSpellingsTest::plain).distinct().toList().toString();
            default -> value.toString();
        };
    }

    /// Only names of this machine occur, so that nothing is looked up elsewhere.
    @Test
    void everyBootstrapAddressThatApacheAcceptsIsTheSameAddress() throws UnknownHostException {
        for (String prefix : List.of("", "PLAINTEXT://", "sasl_ssl://", "my-listener.1://", "://", " ")) {
            for (String host : List.of("localhost", "LOCALHOST", "127.0.0.1", "[127.0.0.1]", "[::1]", "::1", "")) {
                for (String rest : List.of(":9092", ":0", ":09092 ", ":65535", ":9092,", ":1, :2", ":1 localhost:2")) {
                    compareAddresses(prefix + host + rest);
                }
            }
        }
        assertEquals(List.of(), differences);
        assertTrue(accepted > 100, accepted + " values were compared");
    }

    @SuppressWarnings("unchecked")
    private void compareAddresses(String text) throws UnknownHostException {
        List<InetSocketAddress> expected;
        try {
            expected = ClientUtils.parseAndValidateAddresses(
                    (List<String>) ConfigDef.parseType("", text, ConfigDef.Type.LIST), ClientDnsLookup.USE_ALL_DNS_IPS);
        } catch (RuntimeException refused) {
            return;
        }
        accepted++;
        var found = new ArrayList<InetSocketAddress>();
        var given = new Given(Map.of(ConnectionSettings.BOOTSTRAP_SERVERS.key(), text));
        for (Endpoint each : BootstrapAddresses.of(given.get(ConnectionSettings.BOOTSTRAP_SERVERS))) {
            found.add(new InetSocketAddress(InetAddress.getByName(each.host()), each.port()));
        }
        if (!found.equals(expected)) differences.add(text + " is " + found + ", not " + expected);
    }
}
