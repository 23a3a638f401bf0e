package moldau.schema.backport;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.NameAndTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Rewrites class files for Java 17, one at a time, and collects what they would still miss there.
final class ClassBackport {
    private static final int MAJOR_VERSION_AT = 6;
    private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L([\\w/$]+);");

    private final Java17Classes classes;
    private final StandInTypes types;
    private final StandInMethods methods;
    private final Map<String, Boolean> hasMember = new HashMap<>();
    private final Set<String> problems = new TreeSet<>();

    ClassBackport(Java17Classes classes, StandInTypes types) {
        this.classes = classes;
        this.types = types;
        this.methods = new StandInMethods(types, classes);
    }

    /// The language of Java 25 compiles to no instruction or attribute that Java 17 lacks. So the same class with an
    /// older version number is valid, and tools that do not know Java 25 can read it.
    static byte[] withOlderVersion(byte[] classFile) {
        return ByteBuffer.wrap(classFile.clone()).putShort(MAJOR_VERSION_AT, (short) ClassFile.JAVA_17_VERSION).array();
    }

    /// @return the class for Java 17; it equals [#withOlderVersion] if the class uses nothing newer
    byte[] rewritten(byte[] classFile) throws IOException {
        ClassModel model = ClassFile.of().parse(classFile);
        if (!namesReplacedType(model) && missingIn(model).isEmpty()) return withOlderVersion(classFile);

        byte[] renamed = ConstantTexts.changed(withoutReplacedInnerClasses(model), types::inText);
        byte[] redirected = CodeChanges.applied(ClassFile.of().parse(renamed), _ -> true, this::redirect);
        // A new constant pool has only what the class still uses.
        byte[] result = CodeChanges.withNewConstantPool(ClassFile.of().parse(redirected));
        if (!isExempt(model)) {
            String name = model.thisClass().asInternalName();
            for (String each : missingIn(ClassFile.of().parse(result))) {
                problems.add((name + " uses " + each).replace('/', '.'));
            }
        }
        return withOlderVersion(result);
    }

    /// One line for each use of something that Java 17 lacks and that has no stand-in.
    Set<String> problems() {
        return problems;
    }

    private boolean namesReplacedType(ClassModel model) {
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof Utf8Entry text && !text.equalsString(types.inText(text.stringValue()))) return true;
        }
        return false;
    }

    /// Drops the `InnerClasses` entries of replaced types, because they name an outer class that the stand-in lacks.
    private static byte[] withoutReplacedInnerClasses(ClassModel model) {
        return ClassFile.of().transformClass(model, (type, element) -> type.with(switch (element) {
            case InnerClassesAttribute inner -> InnerClassesAttribute.of(inner.classes().stream()
                    .filter(each -> !StandInTypes.replaces(each.innerClass().asInternalName())).toList());
            default -> element;
        }));
    }

    private void redirect(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call && call.opcode() != Opcode.INVOKESPECIAL) {
            methods.forMethod(call.owner().asInternalName(), call.name().stringValue(), call.type().stringValue(),
                    call.opcode() == Opcode.INVOKESTATIC).ifPresentOrElse(
                            method -> code.invokestatic(method.owner(), method.methodName(), method.invocationType()),
                            () -> code.with(call));
        } else if (element instanceof InvokeDynamicInstruction call) {
            redirected(call).ifPresentOrElse(code::invokedynamic, () -> code.with(call));
        } else {
            code.with(element);
        }
    }

    /// A method reference, such as `List::getFirst`, is a handle among the arguments of the lambda factory.
    private Optional<DynamicCallSiteDesc> redirected(InvokeDynamicInstruction call) {
        List<ConstantDesc> arguments = new ArrayList<>(call.bootstrapArgs());
        if (!call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                || !(arguments.get(1) instanceof DirectMethodHandleDesc target) || target.owner().isArray()) {
            return Optional.empty();
        }
        boolean isStatic = target.kind() == DirectMethodHandleDesc.Kind.STATIC
                || target.kind() == DirectMethodHandleDesc.Kind.INTERFACE_STATIC;
        String owner = target.owner().descriptorString();
        return methods.forMethod(owner.substring(1, owner.length() - 1), target.methodName(),
                target.lookupDescriptor(), isStatic).map(method -> {
                    arguments.set(1, method);
                    MethodTypeDesc captured = call.typeSymbol();
                    // For a static method, the factory wants a captured receiver in exactly the parameter's type.
                    if (captured.parameterCount() > 0) {
                        captured = captured.changeParameterType(0, method.invocationType().parameterType(0));
                    }
                    return DynamicCallSiteDesc.of(call.bootstrapMethod(), call.name().stringValue(), captured,
                            arguments.toArray(ConstantDesc[]::new));
                });
    }

    private Set<String> missingIn(ClassModel model) {
        var missing = new TreeSet<String>();
        var descriptors = new ArrayList<Utf8Entry>();
        model.fields().forEach(field -> descriptors.add(field.fieldType()));
        model.methods().forEach(method -> descriptors.add(method.methodType()));
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof NameAndTypeEntry member) descriptors.add(member.type());
            if (entry instanceof ClassEntry type) {
                if (type.asSymbol().isArray()) descriptors.add(type.name());
                else if (classes.isNewer(type.asInternalName())) missing.add(type.asInternalName());
            }
            if (entry instanceof MemberRefEntry member && !member.owner().asSymbol().isArray()) {
                String owner = member.owner().asInternalName();
                String name = member.name().stringValue();
                String descriptor = member.type().stringValue();
                String key = owner + "." + name + (descriptor.startsWith("(") ? descriptor : "");
                if (!hasMember.computeIfAbsent(key, _ -> classes.hasMember(owner, name, descriptor))) missing.add(key);
            }
        }
        descriptors.forEach(descriptor -> TYPE_IN_DESCRIPTOR.matcher(descriptor.stringValue()).results()
                .map(found -> found.group(1)).filter(classes::isNewer).forEach(missing::add));
        return missing;
    }

    private boolean isExempt(ClassModel model) {
        ClassModel outermost = model.findAttribute(Attributes.nestHost())
                .flatMap(nest -> classes.find(nest.nestHost().asInternalName())).orElse(model);
        return outermost.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .anyMatch(each -> each.className().equalsString("L" + types.named("NeedsNewerJava") + ";"));
    }
}
