import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Copies classes from the class path without their code, which leaves what japicmp compares and is small enough to
/// check in. The input has the paths of the classes. They go into `public.jar` in the given directory, and their
/// other supertypes into `supertypes.jar`.
public final class Declarations {
    private static final ClassFile CLASS_FILE = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
    private static final ClassTransform WITHOUT_CODE = ClassTransform.dropping(Declarations::isHidden)
            .andThen(ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance)));

    private final Set<String> supertypes = new TreeSet<>();

    void main(String[] arguments) throws IOException {
        var listed = new TreeSet<>(Stream.generate(IO::readln).takeWhile(Objects::nonNull).toList());
        listed.forEach(this::addSupertypes);
        supertypes.removeAll(listed);
        write(listed, Path.of(arguments[0], "public.jar"));
        write(supertypes, Path.of(arguments[0], "supertypes.jar"));
    }

    private void addSupertypes(String path) {
        ClassModel type = read(path);
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .map(each -> each.asInternalName() + ".class")
                .filter(each -> ClassLoader.getPlatformClassLoader().getResource(each) == null)
                .filter(supertypes::add).forEach(this::addSupertypes);
    }

    /// The archive around these jars compresses them far better as a whole.
    private static void write(Set<String> paths, Path jar) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (String path : paths) {
                out.putNextEntry(new ZipEntry(path));
                out.write(CLASS_FILE.transformClass(read(path), WITHOUT_CODE));
            }
        }
    }

    private static boolean isHidden(ClassElement element) {
        int offered = ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED;
        return element instanceof MethodModel method && (method.flags().flagsMask() & offered) == 0
                || element instanceof FieldModel field && (field.flags().flagsMask() & offered) == 0;
    }

    private static ClassModel read(String path) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(path)) {
            return CLASS_FILE.parse(Objects.requireNonNull(in, "the class path lacks " + path).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
