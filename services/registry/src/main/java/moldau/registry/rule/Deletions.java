package moldau.registry.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;

/// Deletes schemas, in two steps. A soft-deleted version is not listed, but its id still resolves. A permanent deletion
/// removes it from `_schemas`.
public final class Deletions {
    private Deletions() {}

    /// @return the records to write, and the deleted version numbers
    public static Ruling<List<Integer>> subject(Subjects subjects, String subject, boolean permanent) {
        List<SubjectVersion> all = subjects.versions(subject, true);
        List<SubjectVersion> live = subjects.versions(subject, false);
        if (all.isEmpty()) throw RegistryError.noSubject(subject);
        if (permanent != live.isEmpty()) {
            throw wrongStep(permanent ? RegistryError.SUBJECT_NOT_DELETED : RegistryError.SUBJECT_DELETED,
                    "'" + subject + "'", permanent);
        }
        List<SubjectVersion> going = permanent ? all : live;
        check(subjects, going, permanent);
        // The deletion record covers versions that are already deleted too, because compaction keeps only a subject's
        // newest such record.
        List<SchemaRecord> records = permanent ? erased(subjects, going)
                : new ArrayList<>(List.of(SchemaRecord.deletion(subject, all.getLast().version())));
        if (!permanent) forgetSettings(subjects, subject, records);
        return new Ruling<>(records, going.stream().map(SubjectVersion::version).toList());
    }

    public static Ruling<Integer> version(Subjects subjects, SubjectVersion version, boolean permanent) {
        if (permanent != version.isDeleted()) {
            throw wrongStep(permanent ? RegistryError.VERSION_NOT_DELETED : RegistryError.VERSION_DELETED,
                    named(version), permanent);
        }
        check(subjects, List.of(version), permanent);
        List<SchemaRecord> records = permanent ? erased(subjects, List.of(version))
                : new ArrayList<>(List.of(SchemaRecord.of(version.deleted())));
        if (!permanent && subjects.versions(version.subject(), false).size() == 1) {
            forgetSettings(subjects, version.subject(), records);
        }
        return new Ruling<>(records, version.version());
    }

    public static Ruling<String> context(Subjects subjects, String context) {
        if (context.equals(SubjectNames.USUAL_CONTEXT) || subjects.all().anyMatch(it -> it.context().equals(context))) {
            throw new RegistryError(RegistryError.CONTEXT_NOT_EMPTY, "the context '" + context + "' is not empty");
        }
        boolean isThere = subjects.contexts().contains(context);
        return new Ruling<>(isThere ? subjects.tombstones(SchemaRecord.contextKey(context)) : List.of(), context);
    }

    private static RegistryError wrongStep(int code, String what, boolean permanent) {
        return new RegistryError(code, what + (permanent ? " must be soft-deleted before it can be permanently deleted"
                : " is already soft-deleted: add permanent=true to delete it permanently"));
    }

    /// Fails if the subject is read-only, or another version references a deleted one. A soft-deleted version blocks a
    /// permanent deletion, because decoding its records still needs the reference.
    private static void check(Subjects subjects, List<SubjectVersion> going, boolean permanent) {
        String subject = going.getFirst().subject();
        SubjectSettings.checkWritable(subjects, subject);
        Set<SubjectVersion> gone = Set.copyOf(going);
        subjects.referringTo(subject).filter(each -> (permanent || !each.isDeleted()) && !gone.contains(each))
                .forEach(user -> {
                    for (SubjectVersion each : going) {
                        if (!user.refersTo(each)) continue;
                        throw new RegistryError(RegistryError.REFERRED_TO, named(user) + " references " + named(each)
                                + ": delete the referencing version first" + (user.isDeleted() ? ", permanently" : ""));
                    }
                });
    }

    private static List<SchemaRecord> erased(Subjects subjects, List<SubjectVersion> going) {
        var records = new ArrayList<>(List.of(SchemaRecord.highestIds(subjects.highestIds())));
        for (SubjectVersion each : going) {
            records.addAll(subjects.tombstones(SchemaRecord.versionKey(each.subject(), each.version())));
        }
        return records;
    }

    private static void forgetSettings(Subjects subjects, String subject, List<SchemaRecord> into) {
        if (subjects.config(subject) != null) into.addAll(subjects.tombstones(SchemaRecord.configKey(subject)));
        if (subjects.mode(subject) != null) into.addAll(subjects.tombstones(SchemaRecord.modeKey(subject)));
    }

    private static String named(SubjectVersion version) {
        return "version " + version.version() + " of '" + version.subject() + "'";
    }
}
