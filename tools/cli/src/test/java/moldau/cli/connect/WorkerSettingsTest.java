package moldau.cli.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkerSettingsTest {
    private static final String LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required a=\"b\";";
    private static final Map<String, String> CONNECTION = Map.of("bootstrap.servers", "a:1", "client.id", "moldau",
            "group.id", "readers", "security.protocol", "SASL_SSL", "sasl.jaas.config", LOGIN);

    @Test
    void theWorkerAndTheClientsOfConnectorsGetTheConnectionAndNothingElse() {
        WorkerSettings settings = new WorkerSettings(Map.of()).connectedBy(CONNECTION);

        for (String client : List.of("", "producer.", "consumer.", "admin.")) {
            assertEquals(LOGIN, settings.get(client + "sasl.jaas.config"));
            assertEquals("SASL_SSL", settings.get(client + "security.protocol"));
        }
        assertEquals("a:1", settings.get("bootstrap.servers"));
        assertEquals(9, settings.all().size());
    }

    @Test
    void aClientThatConnectsElsewhereGetsNoCredentials() {
        var chosen = Map.of("producer.bootstrap.servers", "other:1", "consumer.security.protocol", "SASL_PLAINTEXT");
        WorkerSettings settings = new WorkerSettings(chosen).connectedBy(CONNECTION);

        assertEquals("", settings.get("producer.sasl.jaas.config") + settings.get("consumer.sasl.jaas.config"));
        assertEquals(LOGIN, settings.get("admin.sasl.jaas.config"));
    }

    @Test
    void connectorsGetTheLoginThatTheUserChoseForTheWorker() {
        String limited = LOGIN.replace("a=", "limited=");
        WorkerSettings settings = new WorkerSettings(Map.of("sasl.jaas.config", limited)).connectedBy(CONNECTION);

        for (String client : List.of("", "producer.", "consumer.", "admin.")) {
            assertEquals(limited, settings.get(client + "sasl.jaas.config"));
        }
    }

    @Test
    void loginModulesGetApachesNames() {
        for (String module : List.of("ScramLoginModule", "moldau.client.common.security.scram.ScramLoginModule")) {
            assertEquals(LOGIN, new WorkerSettings(Map.of())
                    .connectedBy(Map.of("sasl.jaas.config", module + " required a=\"b\";")).get("sasl.jaas.config"));
        }
    }

    @Test
    void replicationFitsTheCluster() {
        Map.of(1, "1", 2, "2", 3, "3", 12, "3", -1, "-1").forEach((brokers, factor) -> {
            WorkerSettings settings = new WorkerSettings(Map.of()).distributed("etl-connect", () -> brokers);
            for (String topic : List.of("config", "offset", "status")) {
                assertEquals(factor, settings.get(topic + ".storage.replication.factor"));
            }
            assertEquals("etl-connect-status", settings.get("status.storage.topic"));
        });
    }

    @Test
    void noDefaultChangesWhatTheUserHasChosen() {
        var chosen = Map.of("group.id", "g", "listeners", "https://b:2", "value.converter", "Avro",
                "config.providers", "vault", "config.storage.replication.factor", "5",
                "offset.storage.replication.factor", "5", "status.storage.replication.factor", "5");
        WorkerSettings settings = new WorkerSettings(chosen).withDefaults().withSecretsFromVariables()
                .distributed("other", () -> fail("asked"));

        chosen.forEach((key, value) -> assertEquals(value, settings.get(key)));
        assertEquals("g-configs", settings.get("config.storage.topic"));
        assertFalse(settings.all().containsKey("value.converter.schemas.enable"));
        assertFalse(settings.all().containsKey("config.providers.env.class"));
        assertNull(WorkerRest.of(settings));
    }

    @Test
    void sinksGetNoAbortedRecordsByDefault() {
        assertEquals("read_committed", new WorkerSettings(Map.of()).withDefaults().get("consumer.isolation.level"));
    }

    @Test
    void theRestApiIsOnLoopbackByDefault() {
        assertEquals("http://127.0.0.1:8083", new WorkerSettings(Map.of()).withDefaults().get("listeners"));
    }
}
