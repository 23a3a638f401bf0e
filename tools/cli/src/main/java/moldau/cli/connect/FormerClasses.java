package moldau.cli.connect;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.constant.ConstantDescs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Gives connectors the utility classes of Apache's client as older releases had them. They were never part of its
/// API, but many connectors use them: Iceberg's sink needs `AppInfoParser`, and Debezium needs `Sanitizer`.
///
/// The classes are made from the worker's own jar, so they behave as the worker's do.
public final class FormerClasses {
    private static final String UTILS = "org/apache/kafka/common/utils/";
    /// Kafka 4.4 has moved most classes of [#UTILS] here.
    private static final String INTERNALS = UTILS + "internals/";
    /// Newer Kafka releases made this class and its constructor non-public. The class also identifies the client jar.
    static final String SYSTEM_TIME = UTILS + "SystemTime.class";
    /// The magic number and the version of a class file.
    private static final int HEADER_BYTES = 8;

    private FormerClasses() {}

    /// Writes a jar that belongs before the client's jar on the class path.
    public static void write(Path clientJar, Path target) throws IOException {
        try (var client = new ZipFile(clientJar.toFile());
                var out = new ZipOutputStream(Files.newOutputStream(target))) {
            out.putNextEntry(new ZipEntry(SYSTEM_TIME));
            out.write(madePublic(client.getInputStream(client.getEntry(SYSTEM_TIME)).readAllBytes()));
            for (ZipEntry each : Collections.list(client.entries())) {
                // A class that has not moved still exists under its former name, and is skipped.
                String formerName = each.getName().replace(INTERNALS, UTILS);
                if (!formerName.endsWith(".class") || client.getEntry(formerName) != null) continue;
                out.putNextEntry(new ZipEntry(formerName));
                out.write(movedBack(client.getInputStream(each).readAllBytes()));
            }
        }
    }

    private static byte[] madePublic(byte[] classFile) {
        ClassTransform ofClass = (to, part) -> {
            if (part instanceof AccessFlags flags) to.withFlags(flags.flagsMask() | ClassFile.ACC_PUBLIC);
            else to.with(part);
        };
        ClassTransform ofConstructors = ClassTransform.transformingMethods(
                method -> method.methodName().equalsString(ConstantDescs.INIT_NAME), (to, part) -> {
                    if (part instanceof AccessFlags) to.withFlags(ClassFile.ACC_PUBLIC);
                    else to.with(part);
                });
        return ClassFile.of().transformClass(ClassFile.of().parse(classFile), ofClass.andThen(ofConstructors));
    }

    /// A class file names classes only in the texts of its constant pool, so nothing else has to change.
    private static byte[] movedBack(byte[] classFile) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(classFile));
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.write(in.readNBytes(HEADER_BYTES));
        int slots = in.readUnsignedShort();
        out.writeShort(slots);
        for (int slot = 1; slot < slots; slot++) {
            int tag = in.readUnsignedByte();
            out.write(tag);
            switch (tag) {
                case PoolEntry.TAG_UTF8 -> out.writeUTF(in.readUTF().replace(INTERNALS, UTILS));
                case PoolEntry.TAG_LONG, PoolEntry.TAG_DOUBLE -> {
                    out.writeLong(in.readLong());
                    slot++;
                }
                case PoolEntry.TAG_CLASS, PoolEntry.TAG_STRING, PoolEntry.TAG_METHOD_TYPE ->
                        out.writeShort(in.readShort());
                case PoolEntry.TAG_METHOD_HANDLE -> out.write(in.readNBytes(Byte.BYTES + Short.BYTES));
                default -> out.writeInt(in.readInt());
            }
        }
        in.transferTo(out);
        return bytes.toByteArray();
    }
}
