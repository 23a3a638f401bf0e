package moldau.swap.trials;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The classes of some jars, in which members are looked up as the JVM does when it links. Names have slashes.
final class CompiledClasses {
    private final Map<String, byte[]> files = new TreeMap<>();
    private final Map<String, Optional<ClassModel>> parsed = new ConcurrentHashMap<>();

    /// @param places jars, or folders of classes
    CompiledClasses(List<Path> places) throws IOException {
        Map<String, Object> forThisJava = Map.of("releaseVersion", Runtime.version());
        for (Path place : places) {
            try (FileSystem jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place, forThisJava)) {
                Path root = jar == null ? place : jar.getPath("/");
                try (Stream<Path> walk = Files.walk(root)) {
                    for (Path each : walk.filter(file -> file.toString().endsWith(".class")).toList()) {
                        String path = root.relativize(each).toString();
                        if (path.startsWith("META-INF/")) continue;
                        files.put(path.substring(0, path.lastIndexOf('.')), Files.readAllBytes(each));
                    }
                }
            }
        }
    }

    Set<String> names() {
        return files.keySet();
    }

    /// One of these, or of the JDK.
    Optional<ClassModel> find(String name) {
        return parsed.computeIfAbsent(name, _ ->
                Optional.ofNullable(name.startsWith("java") ? ofJdk(name) : files.get(name))
                        .map(ClassFile.of()::parse));
    }

    private static byte[] ofJdk(String name) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The class, those that it extends, and then their interfaces.
    List<ClassModel> lineage(String name) {
        return find(name).stream().flatMap(type -> Stream.concat(Stream.of(type),
                Stream.concat(type.superclass().stream(), type.interfaces().stream())
                        .flatMap(each -> lineage(each.asInternalName()).stream()))).toList();
    }

    Optional<MethodModel> method(String owner, String name, String descriptor) {
        Stream<ClassModel> places = name.equals("<init>") ? find(owner).stream() : lineage(owner).stream();
        return places.flatMap(type -> type.methods().stream()).filter(each ->
                each.methodName().equalsString(name) && each.methodType().equalsString(descriptor)).findFirst();
    }

    Optional<FieldModel> field(String owner, String name, String descriptor) {
        return lineage(owner).stream().flatMap(type -> type.fields().stream()).filter(each ->
                each.fieldName().equalsString(name) && each.fieldType().equalsString(descriptor)).findFirst();
    }
}
