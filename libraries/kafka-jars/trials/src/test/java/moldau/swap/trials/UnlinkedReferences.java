package moldau.swap.trials;

import static java.lang.classfile.ClassFile.ACC_PROTECTED;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Finds the classes and members of Kafka's client and Streams that a library names and our jars lack.
record UnlinkedReferences(CompiledClasses ours) {
    private static final String KAFKA = "org/apache/kafka/";
    private static final String OTHER_JARS = KAFKA + "(connect|streams/scala)/.*";

    /// Each as `User uses class.member`, without the user's package and without `org/apache/kafka/`.
    ///
    /// @param isRead chooses files by their paths in the jar
    Set<String> of(Path jar, Predicate<String> isRead) throws IOException {
        var unlinked = new TreeSet<String>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (ZipEntry file : Collections.list(zip.entries())) {
                // OpenTelemetry's agent hides its classes from the class path under another extension.
                if (!file.getName().matches(".*\\.class(data)?") || !isRead.test(file.getName())) continue;
                ClassModel user = ClassFile.of().parse(zip.getInputStream(file).readAllBytes());
                for (PoolEntry each : user.constantPool()) {
                    String name = nameOf(each);
                    if (!name.startsWith(KAFKA) || name.matches(OTHER_JARS) || links(each)) continue;
                    unlinked.add(user.thisClass().asSymbol().displayName() + " uses " + name.replace(KAFKA, ""));
                }
            }
        }
        return unlinked;
    }

    private static String nameOf(PoolEntry entry) {
        return switch (entry) {
            case ClassEntry type -> type.asInternalName();
            case MemberRefEntry member -> member.owner().asInternalName() + "." + member.name() + member.type();
            default -> "";
        };
    }

    private boolean links(PoolEntry entry) {
        if (!(entry instanceof MemberRefEntry member)) return ours.find(nameOf(entry)).isPresent();
        String owner = member.owner().asInternalName();
        String name = member.name().stringValue();
        String type = member.type().stringValue();
        Optional<AccessFlags> flags = member instanceof FieldRefEntry
                ? ours.field(owner, name, type).map(FieldModel::flags)
                : ours.method(owner, name, type).map(MethodModel::flags);
        return flags.filter(each -> (each.flagsMask() & (ACC_PUBLIC | ACC_PROTECTED)) != 0).isPresent();
    }
}
