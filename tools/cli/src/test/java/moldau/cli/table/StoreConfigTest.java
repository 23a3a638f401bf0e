package moldau.cli.table;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.base.failure.Failure;
import org.junit.jupiter.api.Test;

class StoreConfigTest {
    private static String refusalOf(String key) {
        return assertThrows(Failure.class, () -> new StoreConfig(Map.of(key, ""), Map.of(), null)).getMessage();
    }

    @Test
    void aMisspeltSettingIsNamed() {
        assertTrue(refusalOf("storage.s3.regoin").contains("storage.s3.regoin"));
    }

    @Test
    void aStrayLineIsNotPrinted() {
        String refusal = refusalOf("the-secret");

        assertFalse(refusal.contains("the-secret"), refusal);
        assertTrue(refusal.contains("must begin with 'storage.'"), refusal);
    }
}
