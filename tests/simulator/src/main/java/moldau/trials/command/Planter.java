package moldau.trials.command;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import moldau.base.Containment.Part;
import moldau.base.fault.Planted;

/// A Java agent that throws [Planted] at the entry of a random method of a node. The shipped code knows nothing of it.
public final class Planter implements ClassFileTransformer {
    private static final ClassDesc SELF = ClassDesc.of(Planter.class.getName());
    private static final MethodTypeDesc ENTERED = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int);
    private static final MethodTypeDesc REPORTED = MethodTypeDesc.of(
            ConstantDescs.CD_void, ClassDesc.of("moldau.base.Containment$Part"), ConstantDescs.CD_String);
    private static final String REPORT = "moldau/base/Containment.report";
    /// At first one method in so many is a candidate, so that rare methods have a chance beside the hot ones.
    private static final int ONE_IN = 256;
    private static final int CALLS_PER_HALVING = 20_000;

    private static final AtomicReference<Wish> WISH = new AtomicReference<>();
    private static volatile BiConsumer<Part, String> listener = (_, _) -> {};

    /// One exception that is to be thrown.
    public static final class Wish {
        private final long seed;
        private final Predicate<Place> where;
        private final Consumer<Place> planted;
        /// Threads count without a lock, and may miss some calls.
        private long calls;

        /// @param afterCalls so many methods are entered first
        /// @param planted is told just before the exception is thrown
        public Wish(long seed, long afterCalls, Predicate<Place> where, Consumer<Place> planted) {
            this.seed = seed;
            this.calls = -afterCalls;
            this.where = where;
            this.planted = planted;
        }

        private boolean isCandidate(int method) {
            if (++calls < 0) return false;
            long mixed = (method + seed) * 0x9E3779B97F4A7C15L;
            return (mixed >>> 40) % Math.max(1, ONE_IN >> Math.min(31, calls / CALLS_PER_HALVING)) == 0;
        }
    }

    /// Writes the jar that makes this class an agent, and returns the option for `java`.
    ///
    /// @param orders a file in which a test orders exceptions, see [PlantingOrders]; null for none
    public static String option(Path directory, Path orders) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", Planter.class.getName());
        // A node that is started from the release's jars does not have this class.
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH,
                Planter.class.getProtectionDomain().getCodeSource().getLocation().toString());
        Path jar = Files.createDirectories(directory).resolve("planter.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return "-javaagent:" + jar + (orders == null ? "" : "=" + orders);
    }

    public static void premain(String orders, Instrumentation jvm) {
        jvm.addTransformer(new Planter());
        if (orders != null) PlantingOrders.obey(Path.of(orders));
    }

    /// @param wish null takes the last one back
    static void plant(Wish wish) {
        WISH.set(wish);
    }

    /// @param reports hears of the part and the subject of each bug that a node of this process reports
    static void listen(BiConsumer<Part, String> reports) {
        listener = reports;
    }

    /// Every method of a node calls this first.
    public static void entered(int method) {
        Wish wish = WISH.getPlain();
        if (wish == null || !wish.isCandidate(method)) return;
        Place place = Place.here();
        if (!wish.where.test(place) || !WISH.compareAndSet(wish, null)) return;
        wish.planted.accept(place);
        throw new Planted(place.toString());
    }

    /// `Containment.report` calls this first.
    public static void reported(Part part, String subject) {
        listener.accept(part, subject);
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] bytes) {
        if (name == null || !Place.isOfNode(name.replace('/', '.')) && !REPORT.startsWith(name + ".")) return null;
        ClassModel type = ClassFile.of().parse(bytes);
        // A call at the start changes no frame of the stack map, so the compiler's map stays as it is.
        return ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS).transformClass(type, (to, element) -> {
            if (element instanceof MethodModel method && hook(name, method) instanceof String hook) {
                int id = (name + method.methodName() + method.methodType()).hashCode();
                to.transformMethod(method, MethodTransform.transformingCode(new CallFirst(method, hook, id)));
            } else {
                to.with(element);
            }
        });
    }

    /// @return null if the method stays as it is
    private static String hook(String type, MethodModel method) {
        String name = method.methodName().stringValue();
        if (REPORT.startsWith(type + ".")) return REPORT.equals(type + "." + name) ? "reported" : null;
        return List.of("<clinit>", "toString").contains(name) || type.endsWith("/GuardedEvents") ? null : "entered";
    }

    private record CallFirst(MethodModel method, String hook, int id) implements CodeTransform {
        @Override
        public void atStart(CodeBuilder code) {
            if (hook.equals("entered")) code.loadConstant(id).invokestatic(SELF, hook, ENTERED);
            else code.aload(1).aload(2).invokestatic(SELF, hook, REPORTED);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
        }

        @Override
        public void atEnd(CodeBuilder code) {
            method.code().orElseThrow().findAttribute(java.lang.classfile.Attributes.stackMapTable())
                    .ifPresent(map -> code.with(StackMapTableAttribute.of(map.entries())));
        }
    }
}
