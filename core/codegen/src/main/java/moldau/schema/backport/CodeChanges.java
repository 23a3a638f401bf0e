package moldau.schema.backport;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.util.function.Predicate;

/// Bytecode transformations that keep the types on the stack and in local variables. Methods keep their stack map
/// frames, because recomputing them would load every class they mention, and some are not renamed yet.
public final class CodeChanges {
    private CodeChanges() {}

    public static byte[] applied(ClassModel model, Predicate<MethodModel> where, CodeTransform change) {
        return ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS)
                .transformClass(model, keepingFrames(where, change));
    }

    /// The same class without the constants that earlier changes have left unused.
    static byte[] withNewConstantPool(ClassModel model) {
        return ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS, ClassFile.ConstantPoolSharingOption.NEW_POOL)
                .transformClass(model, keepingFrames(_ -> true, CodeTransform.ACCEPT_ALL));
    }

    private static ClassTransform keepingFrames(Predicate<MethodModel> where, CodeTransform change) {
        return ClassTransform.transformingMethods(where, (method, element) -> {
            if (element instanceof CodeModel code) method.transformCode(code, change.andThen(framesOf(code)));
            else method.with(element);
        });
    }

    private static CodeTransform framesOf(CodeModel code) {
        return CodeTransform.endHandler(changed -> code.findAttribute(Attributes.stackMapTable())
                .ifPresent(frames -> changed.with(StackMapTableAttribute.of(frames.entries()))));
    }
}
