package moldau.registry.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import moldau.registry.store.SchemaDefinition;
import moldau.registry.store.SubjectNames;
import moldau.registry.store.Subjects;
import org.junit.jupiter.api.Test;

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

    @Test
    void namesMetadataAndRulesCountAgainstTheLimit() {
        String much = "x".repeat(1_000);

        assertTrue(with(much, Map.of("properties", Map.of("a", much)), Map.of("note", much)).size() > 3_000);
    }
}
