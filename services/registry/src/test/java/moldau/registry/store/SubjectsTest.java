package moldau.registry.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectVersion;
import org.junit.jupiter.api.Test;

class SubjectsTest {
    private static final SchemaDefinition REFERRING =
            new SchemaDefinition("AVRO", "\"Part\"", List.of(new SchemaDefinition.Use("Part", "part", 1)), null, null);
    private static final SubjectVersion ORDER = new SubjectVersion("order", 1, 7, REFERRING, false);

    private final Subjects registered = Subjects.NONE.with(List.of(SchemaRecord.of(ORDER)));

    private static void assertFinds(List<SubjectVersion> expected, Subjects subjects) {
        assertEquals(expected, subjects.all().toList());
        assertEquals(expected, subjects.withId(".", 7));
        assertEquals(expected, subjects.withGuid(ORDER.guid()));
        assertEquals(expected, subjects.withText("order", REFERRING.text(), true));
        assertEquals(expected, subjects.withDefinition(".", REFERRING).toList());
        assertEquals(expected, subjects.referringTo("part").toList());
    }

    @Test
    void eachLookupFollowsAVersionUntilItIsGoneAndEarlierSnapshotsStay() {
        Subjects deleted = registered.with(List.of(SchemaRecord.deletion("order", 1)));
        Subjects erased = deleted.with(deleted.tombstones(SchemaRecord.versionKey("order", 1)));

        assertFinds(List.of(ORDER), registered);
        assertFinds(List.of(ORDER.deleted()), deleted);
        assertFinds(List.of(), erased);
        assertEquals(registered.size(), deleted.size());
        assertEquals(0, erased.size());
        assertFalse(erased.hasId(7));
    }

    @Test
    void anotherContextHasItsOwnIdsAndReferences() {
        var other = new SubjectVersion(":.shop:order", 1, 7, REFERRING, false);

        Subjects both = registered.with(List.of(SchemaRecord.of(other)));

        assertEquals(List.of(ORDER), both.withId(".", 7));
        assertEquals(List.of(other), both.withDefinition(".shop", REFERRING).toList());
        assertEquals(List.of(other), both.referringTo(":.shop:part").toList());
    }
}
