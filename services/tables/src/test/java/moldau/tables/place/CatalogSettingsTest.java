package moldau.tables.place;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.tables.place.CatalogSettings.OwnCredentials;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogSettingsTest {
    private static final String GLUE = "https://glue.eu-central-1.amazonaws.com/iceberg";
    private static final String OTHER = "https://catalog.example.com";

    @ParameterizedTest
    @CsvSource({"glue.eu-central-1.amazonaws.com, glue, eu-central-1",
            "s3tables.us-east-1.amazonaws.com, s3tables, us-east-1",
            "S3Tables.us-east-2.api.aws:443, s3tables, us-east-2",
            "glue-fips.us-gov-west-1.amazonaws.com, glue, us-gov-west-1",
            "glue.cn-north-1.amazonaws.com.cn, glue, cn-north-1",
            "vpce-0a1b-c2d3.glue.eu-west-1.vpce.amazonaws.com, glue, eu-west-1"})
    void theSignatureFollowsFromAHostOfAws(String host, String service, String region) {
        var settings = new CatalogSettings("https://" + host, Map.of("warehouse", "any"), OwnCredentials.NOWHERE,
                "ap-south-1");

        assertTrue(settings.signsWithKeysOfBuckets());
        assertEquals(service, settings.all().get("rest.signing-name"));
        assertEquals(region, settings.all().get("rest.signing-region"));
        assertEquals(region, settings.awsRegion());
        assertEquals("https://" + host + "/iceberg", settings.all().get("uri"));
    }

    @ParameterizedTest
    @ValueSource(strings = {OTHER, "https://glue.eu-central-1.amazonaws.com.example.com", "http://rest_catalog:8181"})
    void anotherHostGetsNoSignature(String url) {
        CatalogSettings settings = of(url, Map.of());

        assertFalse(settings.signsWithKeysOfBuckets());
        assertNull(settings.awsRegion());
        assertEquals(url, settings.all().get("uri"));
    }

    @Test
    void whatTheUserHasSetStays() {
        Map<String, String> given = Map.of("rest.signing-region", "us-west-2", "rest.signing-name", "other",
                "rest.access-key-id", "id", "credential", "a:b", "token-exchange-enabled", "true");

        CatalogSettings settings = of(GLUE, given);

        assertTrue(settings.all().entrySet().containsAll(given.entrySet()));
        assertFalse(settings.signsWithKeysOfBuckets());
        assertFalse(of(GLUE, Map.of("rest.auth.type", "none")).signsWithKeysOfBuckets());
    }

    @Test
    void aMissingSettingIsNamed() {
        assertEquals("signed requests need a region: set catalog.rest.signing-region", assertThrows(
                IllegalArgumentException.class, () -> of(OTHER, Map.of("rest.auth.type", "sigv4"))).getMessage());
        assertEquals("S3 Tables needs the ARN of a table bucket in catalog.warehouse", assertThrows(
                IllegalArgumentException.class, () -> of("https://s3tables.us-east-1.amazonaws.com", Map.of()))
                .getMessage());
    }

    @Test
    void onlyGluesOwnTablesNeedALocation() {
        assertTrue(of(GLUE, Map.of("warehouse", "111122223333")).needsLocations());
        assertFalse(of(GLUE, Map.of("warehouse", "111122223333:s3tablescatalog/analytics")).needsLocations());
        assertFalse(of(OTHER, Map.of()).needsLocations());
    }

    @ParameterizedTest
    @CsvSource({OTHER + ", NOWHERE, true", OTHER + ", IN_VARIABLES, false", OTHER + ", IN_SETTINGS, false",
            GLUE + ", NOWHERE, true", GLUE + ", IN_VARIABLES, true", GLUE + ", IN_SETTINGS, false"})
    void keysAreAskedForUnlessTheUserHasSomeForTheFiles(String url, OwnCredentials own, boolean asks) {
        assertEquals(asks, new CatalogSettings(url, Map.of(), own, null).usesHandedOutKeys());
    }

    @Test
    void theUsersHeaderDecidesWhetherKeysAreAskedFor() {
        String header = "header.x-iceberg-access-delegation";

        assertFalse(of(OTHER, Map.of(header, "")).usesHandedOutKeys());
        assertTrue(new CatalogSettings(OTHER, Map.of(header, "vended-credentials"), OwnCredentials.IN_SETTINGS, null)
                .usesHandedOutKeys());
    }

    private static CatalogSettings of(String url, Map<String, String> given) {
        return new CatalogSettings(url, given, OwnCredentials.NOWHERE, null);
    }
}
