package moldau.swap.renamer;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.Set;
import moldau.schema.backport.CodeChanges;

/// Instruments the entry-point classes, so that `ApacheBeside` checks the class path before one of them is used.
final class EntryPoints {
    private static final ClassDesc LOOKOUT = ClassDesc.of("moldau.swap.ApacheBeside");
    private static final Set<String> NAMES = Set.of(
            "org/apache/kafka/common/config/ConfigDef",
            "org/apache/kafka/clients/producer/KafkaProducer",
            "org/apache/kafka/clients/consumer/KafkaConsumer",
            "org/apache/kafka/clients/consumer/KafkaShareConsumer",
            "org/apache/kafka/clients/admin/KafkaAdminClient",
            "org/apache/kafka/streams/StreamsBuilder",
            "org/apache/kafka/streams/Topology");

    private EntryPoints() {}

    /// Inserts the class path check into the static initializer of an entry-point class. Other classes are returned
    /// unchanged.
    static byte[] watched(String name, byte[] classFile) {
        if (!NAMES.contains(name)) return classFile;
        ClassModel model = ClassFile.of().parse(classFile);
        if (model.methods().stream().noneMatch(EntryPoints::isInitializer)) {
            return ClassFile.of().transformClass(model, ClassTransform.endHandler(type -> type.withMethodBody(
                    ConstantDescs.CLASS_INIT_NAME, ConstantDescs.MTD_void, ClassFile.ACC_STATIC,
                    code -> look(code).return_())));
        }
        return CodeChanges.applied(model, EntryPoints::isInitializer, new CodeTransform() {
            @Override
            public void atStart(CodeBuilder code) {
                look(code);
            }

            @Override
            public void accept(CodeBuilder code, CodeElement element) {
                code.with(element);
            }
        });
    }

    private static boolean isInitializer(MethodModel method) {
        return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    }

    private static CodeBuilder look(CodeBuilder code) {
        return code.invokestatic(LOOKOUT, "warnOnce", ConstantDescs.MTD_void);
    }
}
