package moldau.client.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.config.Given;
import moldau.client.config.ProducerSettings;
import moldau.client.consumer.ConsumerConfig;
import moldau.client.producer.ProducerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientConfigsTest {
    private static Map<String, Object> settings(Object... more) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", "a:1, b:2, a:1",
                "key.serializer", "org.apache.kafka.common.serialization.StringSerializer",
                "value.serializer", StringSerializer.class, "key.deserializer", StringDeserializer.class,
                "value.deserializer", StringDeserializer.class));
        for (int i = 0; i < more.length; i += 2) settings.put((String) more[i], more[i + 1]);
        return settings;
    }

    @Test
    void valuesHaveTheirTypesAndTheDefaultsOfTheTables() {
        var config = new ProducerConfig(settings("linger.ms", " 7 ", "ssl.key.password", "secret"));
        assertEquals(7L, config.getLong("linger.ms"));
        assertEquals(ProducerSettings.BATCH_SIZE.preset(), config.getInt("batch.size"));
        assertEquals(List.of("a:1", "b:2"), config.getList("bootstrap.servers"));
        assertInstanceOf(StringSerializer.class, config.getConfiguredInstance("key.serializer", Serializer.class));
        assertEquals("secret", config.getPassword("ssl.key.password").value());
        assertFalse(config.values().toString().contains("=secret"));
        assertTrue(config.unused().contains("key.deserializer") && !config.unused().contains("linger.ms"));
    }

    @Test
    void settingsAreCheckedAgainstEachOther() {
        assertFalse(new ProducerConfig(settings("acks", "1")).getBoolean("enable.idempotence"));
        assertThrows(ConfigException.class,
                () -> new ProducerConfig(settings("acks", "1", "enable.idempotence", true)));
        assertThrows(ConfigException.class, () -> new ProducerConfig(settings("retries", 0, "transactional.id", "t")));
        assertFalse(new ConsumerConfig(settings()).getBoolean("enable.auto.commit"));
        assertThrows(ConfigException.class,
                () -> new ConsumerConfig(settings("group.protocol", "consumer", "session.timeout.ms", 9_000)));
    }

    @Test
    void validatingFindsEveryMistake() {
        Map<String, ConfigValue> found = ConsumerConfig.configDef().validateAll(
                Map.of("max.poll.records", "0", "auto.offset.reset", "first", "bootstrap.servers", "a:1"));
        found.values().removeIf(each -> each.errorMessages().isEmpty());
        assertEquals(Set.of("max.poll.records", "auto.offset.reset", "key.deserializer", "value.deserializer"),
                found.keySet());
    }

    @Test
    void providersFillInWhatTheyAreAllowedToRead(@TempDir Path home) throws IOException {
        Path open = Files.writeString(Files.createDirectory(home.resolve("open")).resolve("a"), "name=ann$1");
        Path shut = Files.writeString(home.resolve("b"), "name=bob");
        String outside = "${file:" + open.resolveSibling("../" + shut.getFileName()) + ":name}";
        Map<String, String> texts = new Given(Map.of("config.providers", "file",
                "config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider",
                "config.providers.file.param.allowed.paths", open.getParent().toString(),
                "client.id", "of-${file:" + open + ":name}", "group.id", outside)).texts();
        assertEquals("of-ann$1", texts.get("client.id"));
        assertEquals(outside, texts.get("group.id"));
    }

    @Test
    void theDefaultsOfPropertiesCount() {
        var defaults = new Properties();
        defaults.setProperty("client.id", "usual");
        assertEquals("usual", new Given(new Properties(defaults)).texts().get("client.id"));
    }
}
