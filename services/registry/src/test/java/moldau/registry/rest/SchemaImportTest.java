package moldau.registry.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;
import org.junit.jupiter.api.Test;

class SchemaImportTest {
    private static final String SUBJECT = "orders-value";
    private static final SubjectVersion FIRST = version(1, 7, "\"string\"");

    /// The versions of the source's only subject.
    private final List<SubjectVersion> theirs = new ArrayList<>();

    private static SubjectVersion version(int number, int id, String text, SchemaDefinition.Use... references) {
        return new SubjectVersion(
                SUBJECT, number, id, new SchemaDefinition("AVRO", text, List.of(references), null, null), false);
    }

    private RestResponse answer(RestRequest request) {
        String[] path = URI.create(request.target()).getPath().substring(1).split("/");
        if (path[0].equals("v1") || path[0].equals("schemas")) {
            return RestResponse.of(new RegistryError(RegistryError.NO_PATH, "not found"));
        }
        if (path[0].equals("config")) return RestResponse.json(Map.of(SubjectSettings.LEVEL, "BACKWARD"));
        return RestResponse.json(switch (path.length) {
            case 1 -> List.of(SUBJECT);
            case 3 -> theirs.stream().map(SubjectVersion::version).toList();
            default -> theirs.get(Integer.parseInt(path[3]) - 1).json();
        });
    }

    private static List<String> missing(Registry source, SubjectVersion... ours) {
        Subjects here = Subjects.NONE.with(Stream.of(ours).map(SchemaRecord::of).toList());
        return SchemaImport.missing(source, here, _ -> true);
    }

    /// Redpanda did so before it had contexts.
    @Test
    void aRegistryThatTakesTheWildcardForALiteralPrefixIsImported() {
        theirs.add(FIRST);
        Registry source = request ->
                request.target().contains("subjectPrefix") ? RestResponse.json(List.of()) : answer(request);

        assertEquals(List.of("version 1 of subject orders-value with schema id 7"), missing(source));
    }

    @Test
    void aHistoryThatChangesValuesIsImportedWhole() {
        theirs.add(version(1, 7, "{\"type\":\"long\",\"logicalType\":\"timestamp-millis\"}"));
        theirs.add(version(2, 8, "{\"type\":\"long\",\"logicalType\":\"timestamp-micros\"}"));

        assertEquals(2, missing(this::answer).size());
    }

    @Test
    void theSameTextWithOtherReferencesIsAnotherSchema() {
        String text = "[\"null\",\"Address\"]";
        theirs.add(version(1, 7, text, new SchemaDefinition.Use("Address", "address", 2)));
        SubjectVersion ours = version(1, 7, text, new SchemaDefinition.Use("Address", "address", 1));

        assertEquals(List.of(), missing(this::answer, theirs.getFirst()));
        assertEquals(RegistryError.NOT_PERMITTED,
                assertThrows(RegistryError.class, () -> missing(this::answer, ours)).code());
    }

    @Test
    void aVersionThatIsRegisteredDuringTheImportIsNotTakenForDeleted() {
        theirs.add(FIRST);
        Registry source = request -> {
            RestResponse response = answer(request);
            if (request.target().contains("/versions?") && theirs.size() == 1) theirs.add(version(2, 8, "\"bytes\""));
            return response;
        };

        assertEquals(List.of(), missing(source, FIRST));
        assertEquals(List.of("version 2 of subject orders-value with schema id 8"), missing(source, FIRST));
    }
}
