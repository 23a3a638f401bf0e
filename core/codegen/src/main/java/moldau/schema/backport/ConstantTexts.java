package moldau.schema.backport;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.function.UnaryOperator;

/// Changes the texts in the constant pool of a class file. Every name, descriptor and string of a class is one of
/// them, and the rest of the file refers to them by number: so no use of a name is missed, and no code is touched.
public final class ConstantTexts {
    private static final int MAGIC_AND_VERSION_BYTES = 8;

    private ConstantTexts() {}

    public static byte[] changed(byte[] classFile, UnaryOperator<String> change) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(classFile));
        var bytes = new ByteArrayOutputStream(classFile.length + classFile.length / 4);
        var out = new DataOutputStream(bytes);
        out.write(in.readNBytes(MAGIC_AND_VERSION_BYTES));
        int count = in.readUnsignedShort();
        out.writeShort(count);
        for (int number = 1; number < count; number++) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            if (tag == PoolEntry.TAG_UTF8) out.writeUTF(change.apply(in.readUTF()));
            else out.write(in.readNBytes(size(tag)));
            // A long or a double takes two slots of the constant pool.
            if (tag == PoolEntry.TAG_LONG || tag == PoolEntry.TAG_DOUBLE) number++;
        }
        in.transferTo(out);
        return bytes.toByteArray();
    }

    private static int size(int tag) throws IOException {
        return switch (tag) {
            case PoolEntry.TAG_CLASS, PoolEntry.TAG_STRING, PoolEntry.TAG_METHOD_TYPE, PoolEntry.TAG_MODULE,
                    PoolEntry.TAG_PACKAGE -> 2;
            case PoolEntry.TAG_METHOD_HANDLE -> 3;
            case PoolEntry.TAG_INTEGER, PoolEntry.TAG_FLOAT, PoolEntry.TAG_FIELDREF, PoolEntry.TAG_METHODREF,
                    PoolEntry.TAG_INTERFACE_METHODREF, PoolEntry.TAG_NAME_AND_TYPE, PoolEntry.TAG_DYNAMIC,
                    PoolEntry.TAG_INVOKE_DYNAMIC -> 4;
            case PoolEntry.TAG_LONG, PoolEntry.TAG_DOUBLE -> 8;
            default -> throw new IOException("A class file has a constant of the unknown kind " + tag);
        };
    }
}
