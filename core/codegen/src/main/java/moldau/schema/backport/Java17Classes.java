package moldau.schema.backport;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The classes that a program sees on Java 17: that release's API, and a class path. Names have slashes.
///
/// The API comes from `ct.sym`, the file from which `javac --release` reads it, so the build needs no second JDK.
final class Java17Classes implements Closeable {
    /// A top directory of `ct.sym` is named after the releases that it holds, each as one digit in base 36.
    private static final char RELEASE = 'H';
    private static final String SIGNATURES = ".sig";
    /// The `invoke` and access methods of these classes take any arguments.
    private static final Set<String> POLYMORPHIC =
            Set.of("java/lang/invoke/MethodHandle", "java/lang/invoke/VarHandle");

    private final StandInTypes types;
    private final ZipFile symbols;
    private final Map<String, ZipEntry> api = new HashMap<>();
    private final URLClassLoader classPath;
    private final Map<String, Optional<ClassModel>> models = new HashMap<>();
    private final Map<String, Boolean> newer = new HashMap<>();

    Java17Classes(List<Path> places, StandInTypes types) throws IOException {
        this.types = types;
        symbols = new ZipFile(Path.of(System.getProperty("java.home"), "lib", "ct.sym").toFile());
        symbols.stream().forEach(entry -> {
            String[] parts = entry.getName().split("/", 3);
            if (parts[0].indexOf(RELEASE) >= 0 && entry.getName().endsWith(SIGNATURES) && parts.length == 3) {
                api.put(parts[2].substring(0, parts[2].length() - SIGNATURES.length()), entry);
            }
        });
        if (api.isEmpty()) throw new IOException(symbols.getName() + " does not describe Java 17");
        var urls = new ArrayList<URL>();
        for (Path each : places) urls.add(each.toUri().toURL());
        classPath = new URLClassLoader(urls.toArray(URL[]::new), null);
    }

    /// Whether the JDK that runs the build has this class, and Java 17 does not.
    boolean isNewer(String name) {
        return !api.containsKey(name) && newer.computeIfAbsent(name,
                _ -> ClassLoader.getPlatformClassLoader().getResource(name + ".class") != null);
    }

    Optional<ClassModel> find(String name) {
        return models.computeIfAbsent(name, this::read);
    }

    private Optional<ClassModel> read(String name) {
        ZipEntry entry = api.get(name);
        try (InputStream in = entry != null ? symbols.getInputStream(entry)
                : isNewer(name) ? null : classPath.getResourceAsStream(name + ".class")) {
            return in == null ? Optional.empty() : Optional.of(ClassFile.of().parse(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The class itself comes first.
    Set<String> withSupertypes(String name) {
        var all = new LinkedHashSet<>(List.of(name));
        find(name).ifPresent(type -> {
            type.superclass().ifPresent(parent -> all.addAll(withSupertypes(parent.asInternalName())));
            type.interfaces().forEach(parent -> all.addAll(withSupertypes(parent.asInternalName())));
        });
        return all;
    }

    /// A class that is not on the class path, such as one of an optional library, is assumed to have every member.
    boolean hasMember(String owner, String name, String descriptor) {
        if (name.equals("<init>")) return declares(owner, name, descriptor);
        return withSupertypes(owner).stream().anyMatch(each -> declares(each, name, descriptor));
    }

    private boolean declares(String owner, String name, String descriptor) {
        ClassModel type = find(owner).orElse(null);
        if (type == null) return !isNewer(owner);
        if (!descriptor.startsWith("(")) {
            return type.fields().stream().anyMatch(field -> field.fieldName().equalsString(name));
        }
        // Our own methods get other descriptors when they are rewritten.
        String wanted = types.inText(descriptor);
        return type.methods().stream().anyMatch(method -> method.methodName().equalsString(name)
                && (types.inText(method.methodType().stringValue()).equals(wanted) || POLYMORPHIC.contains(owner)));
    }

    @Override
    public void close() throws IOException {
        symbols.close();
        classPath.close();
    }
}
