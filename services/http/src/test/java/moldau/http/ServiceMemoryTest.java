package moldau.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.http.ServiceMemory.Charge;
import moldau.http.ServiceMemory.Use;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import org.junit.jupiter.api.Test;

class ServiceMemoryTest {
    private final ServiceMemory memory = new ServiceMemory(100);

    @Test
    void bodiesShareOneBudget() {
        Charge second = memory.open(Use.WORK);
        try (Charge first = memory.open(Use.WORK)) {
            first.add(60);
            assertEquals(503, assertThrows(Refusal.class, () -> second.add(41)).status());
            assertEquals(413, assertThrows(Refusal.class, () -> first.add(41)).status());
        }
        second.add(100);
        assertEquals(100, second.held());
    }

    @Test
    void readersCannotTakeWhatWritersNeed() {
        for (Use each : List.of(Use.CONSUMERS, Use.FETCHED, Use.PAGES)) {
            assertTrue(memory.open(each).tryAdd(25));
            assertFalse(memory.open(each).tryAdd(1));
        }
        assertTrue(memory.open(Use.WORK).tryAdd(25));
    }

    @Test
    void theRecordsOfReadersCannotTakeItEither() {
        assertTrue(memory.open(Use.RECORDS).tryAdd(88));

        for (Use each : Use.values()) assertEquals(each == Use.WORK ? 12 : 0, memory.available(each), each.name());
        assertTrue(memory.open(Use.WORK).tryAdd(12));
    }

    @Test
    void aResponseThatArrivesAfterItsConsumerIsClosedLeaksNothing() {
        Charge charge = memory.open(Use.FETCHED);
        charge.add(10);
        charge.close();

        assertFalse(charge.tryAdd(10));
        charge.remove(10);
        assertEquals(0, memory.usedBytes());
    }

    @Test
    void parsedSchemasStayWithinTheirShare() {
        var large = new ServiceMemory(1 << 20);
        for (int i = 0; i < 100; i++) parse(large, i + "x".repeat(1_000));
        assertTrue(large.usedBytes() > 0 && large.usedBytes() <= large.totalBytes() / 8, "" + large.usedBytes());

        assertEquals(RegistryError.TOO_LARGE,
                assertThrows(RegistryError.class, () -> parse(large, "x".repeat(30_000))).code());
    }

    private static void parse(ServiceMemory memory, String doc) {
        String text = "{\"type\":\"record\",\"name\":\"R\",\"doc\":\"" + doc + "\",\"fields\":[]}";
        memory.schemas().parse(new SchemaDefinition("AVRO", text, List.of(), null, null), ".", (_, _) -> null);
    }
}
