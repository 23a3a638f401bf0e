package moldau.registry.rule;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.sim.Choices;
import moldau.base.sim.Generated;
import moldau.base.sim.ReplayComparison;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;
import org.junit.jupiter.api.Test;

/// A registry that starts afresh knows the same as one that has followed every change, also after compaction (I57).
class RegistryReplayTest {
    private static final int STEPS = 60;

    private final SchemaCache cache = new SchemaCache();

    @Test
    void aReplayEqualsTheLiveSubjects() {
        Generated.check(150, choices -> {
            var log = new ArrayList<SchemaRecord>();
            Subjects live = Subjects.NONE;
            for (int step = 0; step < STEPS; step++) {
                int from = log.size();
                for (SchemaRecord each : change(live, choices)) {
                    log.add(new SchemaRecord(each.key(), each.value(), step));
                }
                live = live.with(log.subList(from, log.size()));
                if (!choices.rarely(10)) continue;
                List<SchemaRecord> kept = compacted(log, choices.below(log.size() + 1), choices.flip());
                assertNull(ReplayComparison.difference(live, Subjects.NONE.with(kept)), () -> log + " left " + kept);
            }
        });
    }

    private List<SchemaRecord> change(Subjects subjects, Choices choices) {
        String subject = SubjectNames.in(SubjectNames.USUAL_CONTEXT, choices.pick("a", "b", ":.shop:a"));
        String scope = choices.rarely(4) ? SubjectNames.ALL : subject;
        List<SubjectVersion> versions = subjects.versions(subject, true);
        try {
            Ruling<?> ruling = switch (choices.below(versions.isEmpty() ? 10 : 15)) {
                case 0 -> SubjectSettings.configure(subjects, scope,
                        new JsonFields(Map.of(SubjectSettings.WANTED_LEVEL, choices.pick("NONE", "BACKWARD"))));
                case 1 -> SubjectSettings.unconfigure(subjects, scope);
                case 2 -> SubjectSettings.setMode(subjects, scope,
                        choices.pick(RegistryMode.IMPORT, RegistryMode.READWRITE), choices.flip());
                case 3 -> SubjectSettings.unsetMode(subjects, scope);
                case 4 -> Deletions.context(subjects, SubjectNames.context(subject));
                case 5 -> candidate(subjects, subject, choices).register(1 + choices.below(20), 1 + choices.below(4));
                case 6, 7, 8, 9 -> candidate(subjects, subject, choices).register(Candidate.NEXT, Candidate.NEXT);
                case 10, 11, 12 -> Deletions.subject(subjects, subject, choices.flip());
                default -> Deletions.version(subjects, choices.pick(versions), choices.flip());
            };
            return ruling.records();
        } catch (RegistryError _) {
            return List.of();
        }
    }

    private Candidate candidate(Subjects subjects, String subject, Choices choices) {
        String schema = '"' + choices.pick("int", "long", "float", "double") + '"';
        var definition = new SchemaDefinition("AVRO", schema, List.of(), null, null);
        return new Candidate(subjects, cache, subject, definition, false);
    }

    private static List<SchemaRecord> compacted(List<SchemaRecord> log, int cleanEnd, boolean dropsTombstones) {
        var newest = new LinkedHashMap<String, SchemaRecord>();
        for (SchemaRecord each : log.subList(0, cleanEnd)) newest.putLast(each.key(), each);
        var kept = new ArrayList<>(newest.values());
        if (dropsTombstones) kept.removeIf(each -> each.value() == null);
        kept.addAll(log.subList(cleanEnd, log.size()));
        return kept;
    }
}
