package moldau.swap.renamer;

import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/// Beam's and Spark's connectors are compiled against Kafka 3, and call methods that Kafka 4 has removed. The
/// interfaces get them back as synthetic ones: compiled programs link, and no compiler offers them to new ones. What
/// they do is in `moldau.swap.Kafka3Calls`.
final class RemovedMethods {
    private static final String CONSUMER = "org/apache/kafka/clients/consumer/Consumer";
    private static final String PRODUCER = "org/apache/kafka/clients/producer/Producer";
    private static final ClassDesc BODIES = ClassDesc.of("moldau.swap.Kafka3Calls");
    private static final List<Removed> REMOVED = List.of(
            new Removed(CONSUMER, "poll", "(J)Lorg/apache/kafka/clients/consumer/ConsumerRecords;"),
            new Removed(CONSUMER, "committed",
                    "(Lorg/apache/kafka/common/TopicPartition;)Lorg/apache/kafka/clients/consumer/OffsetAndMetadata;"),
            new Removed(PRODUCER, "sendOffsetsToTransaction", "(Ljava/util/Map;Ljava/lang/String;)V"));

    private record Removed(String owner, String name, String descriptor) {
        void addTo(ClassBuilder ownerClass) {
            var type = MethodTypeDesc.ofDescriptor(descriptor);
            ownerClass.withMethodBody(name, type, ACC_PUBLIC | ACC_SYNTHETIC, code -> {
                code.aload(code.receiverSlot());
                for (int i = 0; i < type.parameterCount(); i++) {
                    code.loadLocal(TypeKind.from(type.parameterType(i)), code.parameterSlot(i));
                }
                code.invokestatic(BODIES, name, type.insertParameterTypes(0, ClassDesc.ofInternalName(owner)))
                        .return_(TypeKind.from(type.returnType()));
            });
        }
    }

    private RemovedMethods() {}

    static byte[] restored(String name, byte[] classFile) {
        List<Removed> own = REMOVED.stream().filter(each -> each.owner().equals(name)).toList();
        if (own.isEmpty()) return classFile;
        return ClassFile.of().transformClass(ClassFile.of().parse(classFile),
                ClassTransform.endHandler(ownerClass -> own.forEach(each -> each.addTo(ownerClass))));
    }
}
