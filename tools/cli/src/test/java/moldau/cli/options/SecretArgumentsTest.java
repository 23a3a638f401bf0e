package moldau.cli.options;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import moldau.base.failure.Failure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretArgumentsTest {
    @ParameterizedTest
    @ValueSource(strings = {"schema|ls|--registry|https://ann:sesame@host", "sql|--registry=http://ann:sesame@host",
        "mirror|create|--schemas-from|HTTPS://ann:sesame@host/path", "table|run|--to|https://ann:sesame@catalog",
        "topics|-X|sasl.jaas.config=Module required username=\"ann\" password=\"sesame\";",
        "topics|-Xssl.key.password=sesame", "--set|moldau.oidc.client.secret=sesame",
        "--set=rsm.config.storage.aws.secret.access.key=sesame", "--set|moldau.warnings.url=https://ann:sesame@hook",
        "connect|--set|value.converter.basic.auth.user.info=ann:sesame"})
    void aSecretIsRefusedAndNotRepeated(String line) {
        Failure failure = assertThrows(Failure.class, () -> SecretArguments.refuse(List.of(line.split("\\|"))));
        assertFalse(failure.text().contains("sesame"), failure.text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"schema|ls|--registry|https://host/a@b", "consume|logs|--grep|postgres://ann:sesame@db",
        "kafka-server-start|server.properties|--override|ssl.key.password=sesame",
        "topics|-X", "--set|ssl.key.password=",
        "--set|ssl.key.password=${file:/run/secrets:key}", "topics|-X|ssl.truststore.password=changeit",
        "topics|-X|sasl.jaas.config=Krb5LoginModule required useTicketCache=true;", "user|add|--password-file|file"})
    void otherArgumentsPass(String line) {
        assertDoesNotThrow(() -> SecretArguments.refuse(List.of(line.split("\\|"))));
    }
}
