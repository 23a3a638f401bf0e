package moldau.registry.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class CandidateTest {
    private static Subjects with(String name, Object metadata, Object rules) {
        var sent = new SchemaDefinition("AVRO", "\"int\"", List.of(), metadata, rules);
        String subject = SubjectNames.in(SubjectNames.USUAL_CONTEXT, name);
        return Subjects.NONE.with(new Candidate(Subjects.NONE, new SchemaCache(), subject, sent, false)
                .register(Candidate.NEXT, Candidate.NEXT).records());
    }

    @Test
    void aNameThatTheTopicWouldGiveBackAsAnotherIsRefused() {
        for (String each : List.of(":.::.:orders", ":.::.shop", "orders\ud800")) {
            assertEquals(RegistryError.INVALID_SUBJECT,
                    assertThrows(RegistryError.class, () -> with(each, null, null)).code(), each);
        }
        assertEquals(List.of("orders\ud83d\udce6"), with(":.:orders\ud83d\udce6", null, null).names(false));
    }

    private static Subjects register(Subjects subjects, String subject, String properties, String reserved) {
        var sent = new SchemaDefinition("JSON", "{\"properties\":{" + properties.replace('\'', '"') + "}}", List.of(),
                reserved == null ? null : Map.of("properties", Map.of("confluent:reserved", reserved)), null);
        return subjects.with(new Candidate(subjects, new SchemaCache(), subject, sent, false)
                .register(Candidate.NEXT, Candidate.NEXT).records());
    }

    private static Subjects configured(Subjects subjects, String name, Object value) {
        return subjects.with(SubjectSettings.configure(subjects, "a", new JsonFields(Map.of(name, value))).records());
    }

    private static void assertRefused(int code, Executable what) {
        assertEquals(code, assertThrows(RegistryError.class, what).code());
    }

    @Test
    void theLenientPolicyAllowsANewPropertyOfAnOpenObject() {
        Subjects strict = register(Subjects.NONE, "a", "", null);
        String added = "'b':{'type':'string'}";
        assertRefused(RegistryError.INCOMPATIBLE, () -> register(strict, "a", added, null));
        Subjects lenient = register(configured(strict, "compatibilityPolicy", "LENIENT"), "a", added, null);
        assertRefused(RegistryError.INCOMPATIBLE, () -> register(lenient, "a", "'b':{'type':'null'}", null));
        assertRefused(RegistryError.INVALID_LEVEL, () -> configured(strict, "compatibilityPolicy", "SOME"));
    }

    /// @param fields the names and scales of decimals, such as `net:2`
    private static Candidate payment(Subjects subjects, String... fields) {
        String all = Stream.of(fields).map(each -> """
                {"name":"%s","default":"","type":{"type":"bytes","logicalType":"decimal","precision":12,"scale":%s}}"""
                .formatted((Object[]) each.split(":"))).collect(Collectors.joining(","));
        return new Candidate(subjects, new SchemaCache(), "a", new SchemaDefinition("AVRO",
                "{\"type\":\"record\",\"name\":\"Payment\",\"fields\":[" + all + "]}", List.of(), null, null), false);
    }

    private static Subjects added(Subjects subjects, int id, String... fields) {
        return subjects.with(payment(subjects, fields).register(id, Candidate.NEXT).records());
    }

    @Test
    void anotherScaleIsRefusedWithTheFieldTheCauseAndTheWayRound() {
        Subjects first = added(Subjects.NONE, Candidate.NEXT, "net:2");

        assertEquals("the schema is incompatible with subject 'a' at compatibility level BACKWARD: the new schema"
                + " cannot read data written with version 1: Payment.net: values that are written as decimal(12, 2)"
                + " would be read as decimal(12, 4); to change what stored values mean, set the subject's level to NONE"
                + " for this one version: moldau schema config a --compatibility none",
                assertThrows(RegistryError.class, () -> added(first, Candidate.NEXT, "net:4")).getMessage());
        assertEquals(2, added(configured(first, "compatibility", "NONE"), Candidate.NEXT, "net:4")
                .latest("a", false).version());
    }

    @Test
    void anImportedHistoryThatChangesValuesIsKeptAndDoesNotFreezeATransitiveSubject() {
        Subjects importing = configured(Subjects.NONE, "compatibility", "FULL_TRANSITIVE")
                .with(List.of(SchemaRecord.mode("a", "IMPORT")));
        Subjects history = added(added(importing, 1, "net:2", "tip:2"), 2, "net:4")
                .with(List.of(SchemaRecord.mode("a", "READWRITE")));

        assertEquals(List.of(), payment(history, "tax:4", "net:4").conflicts());
        assertTrue(payment(history, "net:2").conflicts().getFirst().contains("version 2: Payment.net"));
        assertTrue(payment(history, "net:4", "tip:4").conflicts().getFirst().contains("version 1: Payment.tip"));
    }

    @Test
    void aReservedFieldStaysReservedIfFieldsAreValidated() {
        Subjects unchecked = register(Subjects.NONE, "a", "", "b, c");
        Subjects checked = configured(unchecked, "validateFields", true);
        assertEquals(2, register(unchecked, "a", "'c':{}", null).latest("a", false).version());
        assertEquals(2, register(checked, "a", "'d':{}", null).latest("a", false).version());
        assertRefused(RegistryError.INCOMPATIBLE, () -> register(checked, "a", "'c':{}", null));
        assertRefused(RegistryError.INCOMPATIBLE, () -> register(checked, "a", "", "b"));
    }

    @Test
    void theModeOfTheGlobalContextHoldsForAllContexts() {
        Subjects locked = Subjects.NONE.with(List.of(SchemaRecord.mode(":.__GLOBAL:", "READONLY")));
        assertRefused(RegistryError.NOT_PERMITTED, () -> register(locked, "a", "", null));
        assertRefused(RegistryError.NOT_PERMITTED, () -> register(locked, ":.shop:a", "", null));
        assertRefused(RegistryError.INVALID_SUBJECT, () -> register(Subjects.NONE, ":.__GLOBAL:a", "", null));
    }

    @Test
    void aGuidNeverChanges() {
        // The first 16 bytes of the SHA-256 of ["AVRO",[],null,null]"int".
        assertEquals("2fd2e6f8-faab-48a9-78d6-61cdcad27ea3",
                with("a", null, null).latest("a", false).guid().toString());
        var given = new UUID(1, 2);
        Subjects taken = Subjects.NONE.with(List.of(new SchemaRecord(SchemaRecord.versionKey("a", 1),
                "{\"id\":1,\"schema\":\"{}\",\"guid\":\"" + given + "\"}")));
        Subjects deleted = taken.with(Deletions.version(taken, taken.version("a", 1), false).records());
        assertEquals(List.of(deleted.version("a", 1)), deleted.withGuid(given), "that of another registry");
    }

    @Test
    void aSmallSchemaCannotReferToMoreTextThanTheHeapHolds() {
        Subjects large = register(Subjects.NONE, "large", "'a':{'title':'" + "x".repeat(100_000) + "'}", null);
        List<SchemaDefinition.Use> references = IntStream.range(0, 50)
                .mapToObj(i -> new SchemaDefinition.Use(i + ".json", "large", 1)).toList();
        var sent = new SchemaDefinition("JSON", "{}", references, null, null);

        assertRefused(RegistryError.TOO_LARGE, () -> new Candidate(large, new SchemaCache(), "a", sent, false)
                .register(Candidate.NEXT, Candidate.NEXT));
    }

    /// Has room for about twenty small schemas, and counts how many are parsed.
    private static SchemaCache counting(AtomicInteger parses) {
        return new SchemaCache(10_000, Long.MAX_VALUE, new SchemaCache.Memory() {
            @Override
            public boolean add(long bytes) {
                return parses.incrementAndGet() > 0;
            }

            @Override
            public void remove(long bytes) {}
        });
    }

    private static SchemaDefinition documented(int number) {
        return new SchemaDefinition("AVRO", "{\"type\": \"int\", \"note\": " + number + "}", List.of(), null, null);
    }

    @Test
    void theVersionsOfASubjectAreNotParsedAgainForEachSchemaThatIsSent() {
        var parses = new AtomicInteger();
        SchemaCache cache = counting(parses);
        Subjects subjects = Subjects.NONE;
        for (int i = 1; i <= 300; i++) {
            subjects = subjects.with(new Candidate(subjects, cache, "a", documented(i), false)
                    .register(Candidate.NEXT, Candidate.NEXT).records());
        }
        assertTrue(parses.getAndSet(0) <= 3 * 300);

        assertEquals(1, new Candidate(subjects, cache, "a", documented(1), false).existing(false).version());
        assertTrue(parses.get() <= 3, parses + " schemas were parsed");
    }

    @Test
    void aTransitiveCheckOfALongHistoryLeavesOtherSchemasInTheCache() {
        var parses = new AtomicInteger();
        SchemaCache cache = counting(parses);
        Subjects subjects = configured(Subjects.NONE, "compatibility", "FULL_TRANSITIVE").with(IntStream.range(1, 300)
                .mapToObj(i -> SchemaRecord.of(new SubjectVersion("a", i, i, documented(i), false))).toList());
        cache.parse(documented(0), SubjectNames.USUAL_CONTEXT, subjects::version);

        assertEquals(List.of(), new Candidate(subjects, cache, "a", documented(300), false).conflicts());
        cache.parse(documented(0), SubjectNames.USUAL_CONTEXT, subjects::version);

        assertEquals(301, parses.get());
    }

    @Test
    void namesMetadataAndRulesCountAgainstTheLimit() {
        String much = "x".repeat(1_000);

        assertTrue(with(much, Map.of("properties", Map.of("a", much)), Map.of("note", much)).size() > 3_000);
    }
}
