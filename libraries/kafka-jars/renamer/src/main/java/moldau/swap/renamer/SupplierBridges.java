package moldau.swap.renamer;

import static java.lang.classfile.ClassFile.ACC_ABSTRACT;
import static java.lang.classfile.ClassFile.ACC_BRIDGE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodSignature;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import moldau.schema.backport.CodeChanges;

/// Apache's suppliers of processors declare `get()` anew, with the processor as its erased type; ours inherit the one
/// that gives an `Object`. To source code that is the same, but a compiled program links by the erased type. So the
/// two interfaces get Apache's method with its bridge, and our own lambdas implement that method.
///
/// Our source cannot simply declare it: lambdas that were compiled against a release of ours would break.
final class SupplierBridges {
    private static final String API = "org/apache/kafka/streams/processor/api/";
    private static final String GET = "get";
    private static final List<Supplied> SUPPLIED = List.of(
            new Supplied("Processor", "<TKIn;TVIn;TKOut;TVOut;>"),
            new Supplied("FixedKeyProcessor", "<TKIn;TVIn;TVOut;>"));

    private record Supplied(String name, String typeArguments) {
        String supplier() {
            return API + name + "Supplier";
        }

        boolean isSuppliedBy(ClassDesc type) {
            return type.equals(ClassDesc.ofInternalName(supplier()))
                    || type.equals(ClassDesc.ofInternalName(API + "Wrapped" + name + "Supplier"));
        }

        MethodTypeDesc erasedGet() {
            return MethodTypeDesc.of(ClassDesc.ofInternalName(API + name));
        }
    }

    private SupplierBridges() {}

    static byte[] bridged(String name, byte[] classFile) {
        // Skip the parsing of classes that do not mention a processor supplier, which most do not.
        if (!new String(classFile, ISO_8859_1).contains("ProcessorSupplier")) return classFile;
        ClassModel model = ClassFile.of().parse(classFile);
        for (Supplied each : SUPPLIED) {
            if (name.equals(each.supplier())) {
                return ClassFile.of().transformClass(model, ClassTransform.endHandler(type -> add(type, each)));
            }
        }
        return CodeChanges.applied(model, SupplierBridges::makesSuppliers, SupplierBridges::retypeLambda);
    }

    private static void add(ClassBuilder supplier, Supplied supplied) {
        var signature = MethodSignature.parseFrom("()L" + API + supplied.name() + supplied.typeArguments() + ";");
        supplier.withMethod(GET, supplied.erasedGet(), ACC_PUBLIC | ACC_ABSTRACT,
                method -> method.with(SignatureAttribute.of(signature)));
        supplier.withMethodBody(GET, MethodTypeDesc.of(CD_Object), ACC_PUBLIC | ACC_BRIDGE | ACC_SYNTHETIC,
                code -> code.aload(0)
                        .invokeinterface(ClassDesc.ofInternalName(supplied.supplier()), GET, supplied.erasedGet())
                        .areturn());
    }

    private static boolean makesSuppliers(MethodModel method) {
        return method.code().stream().flatMap(CodeModel::elementStream).anyMatch(each -> suppliedBy(each).isPresent());
    }

    private static Optional<Supplied> suppliedBy(CodeElement element) {
        if (!(element instanceof InvokeDynamicInstruction lambda)) return Optional.empty();
        return SUPPLIED.stream().filter(each -> each.isSuppliedBy(lambda.typeSymbol().returnType())
                && lambda.name().equalsString(GET)).findFirst();
    }

    private static void retypeLambda(CodeBuilder code, CodeElement element) {
        suppliedBy(element).ifPresentOrElse(supplied -> {
            var lambda = (InvokeDynamicInstruction) element;
            var arguments = new ArrayList<ConstantDesc>(lambda.bootstrapArgs());
            // The first bootstrap argument of LambdaMetafactory is the type of the method to implement.
            arguments.set(0, supplied.erasedGet());
            code.invokedynamic(DynamicCallSiteDesc.of(lambda.bootstrapMethod(), GET, lambda.typeSymbol(),
                    arguments.toArray(ConstantDesc[]::new)));
        }, () -> code.with(element));
    }
}
