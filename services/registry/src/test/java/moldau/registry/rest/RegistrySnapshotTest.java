package moldau.registry.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;
import org.junit.jupiter.api.Test;

/// Snapshots of other vendors' registries, which differ in what `/schemas` does.
class RegistrySnapshotTest {
    private static final int LIMIT = 50;

    private enum Listing { PAGED, UNPAGED, DELETED_INVERTED, MISSING }

    private final List<SubjectVersion> theirs = new CopyOnWriteArrayList<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private Listing listing = Listing.PAGED;

    RegistrySnapshotTest() {
        for (int i = 0; i < 60; i++) {
            var schema = new SchemaDefinition("AVRO", "\"string\"", List.of(), null, null);
            theirs.add(new SubjectVersion("subject-" + i / 3, i % 3 + 1, i + 1, schema, i < 4));
        }
    }

    private RestResponse answer(RestRequest request) {
        String target = request.target();
        asked.add(target);
        String[] path = URI.create(target).getPath().substring(1).split("/");
        boolean isInverted = path[0].equals("schemas") && listing == Listing.DELETED_INVERTED;
        Stream<SubjectVersion> all = theirs.stream()
                .filter(each -> !each.isDeleted() || target.contains("deleted=true") != isInverted);
        if (path[0].equals("schemas") && listing != Listing.MISSING) {
            int offset = Integer.parseInt(target.replaceAll(".*offset=(\\d+).*", "$1"));
            if (listing == Listing.PAGED) all = all.skip(offset).limit(LIMIT);
            return RestResponse.json(all.map(SubjectVersion::json).toList());
        }
        if (!path[0].equals("subjects")) return new RestResponse(404, "text/html", Map.of(), "<h1>Not found</h1>");
        if (path.length == 1) return RestResponse.json(all.map(SubjectVersion::subject).distinct().toList());
        List<SubjectVersion> its = all.filter(each -> each.subject().equals(path[1])).toList();
        if (its.isEmpty()) return RestResponse.of(RegistryError.noSubject(path[1]));
        return RestResponse.json(path.length == 3 ? its.stream().map(SubjectVersion::version).toList()
                : its.get(Integer.parseInt(path[3]) - 1).json());
    }

    private static List<SubjectVersion> read(Registry registry) {
        return RegistrySnapshot.of(new RegistryClient(registry)).versions();
    }

    @Test
    void everyKindOfRegistryGivesAllVersionsWithTheirDeletions() {
        for (Listing each : Listing.values()) {
            listing = each;
            assertEquals(theirs, read(this::answer), each.name());
        }
    }

    @Test
    void aRegistryThatListsIsNotAskedForSingleSubjects() {
        read(this::answer);

        assertEquals(List.of(), asked.stream().filter(each -> each.startsWith("/subjects/")).toList());
    }

    @Test
    void aDeletionBetweenTwoPagesMakesNoOtherVersionLookDeleted() {
        List<SubjectVersion> read = read(request -> {
            RestResponse response = answer(request);
            if (request.target().contains("deleted=false&offset=0")) {
                theirs.replaceAll(each -> each.subject().equals("subject-5") ? each.deleted() : each);
            }
            return response;
        });

        assertEquals(theirs, read);
    }

    @Test
    void aThrottledReadIsRepeated() {
        listing = Listing.MISSING;
        var throttles = new AtomicBoolean(true);

        assertEquals(theirs, read(request -> request.target().contains("/versions") && throttles.getAndSet(false)
                ? new RestResponse(429, "text/plain", Map.of(), "") : answer(request)));
    }

    @Test
    void aSubjectThatCannotBeReadFailsTheSnapshot() {
        listing = Listing.MISSING;

        assertThrows(RegistryError.class, () -> read(request -> request.target().contains("/subject-7/")
                ? RestResponse.of(new RegistryError(RegistryError.FORBIDDEN, "no")) : answer(request)));
    }

    @Test
    void aSnapshotHoldsNoSecondCopyOfAnImportedSchema() {
        Subjects copied = Subjects.NONE.with(theirs.stream().map(SchemaRecord::of).toList());
        for (Listing kind : Listing.values()) {
            listing = kind;
            List<SubjectVersion> read = RegistrySnapshot.of(new RegistryClient(this::answer), copied).versions();

            assertEquals(theirs, read);
            for (SubjectVersion each : read) {
                assertSame(copied.version(each.subject(), each.version()).definition(), each.definition(), kind.name());
            }
        }
    }
}
