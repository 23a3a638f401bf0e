package moldau.swap.renamer;

import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.constant.ConstantDescs.CD_List;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import moldau.schema.backport.CodeChanges;

/// Gives the producer the private fields of Apache's that tracing agents read (`moldau.swap.AgentValues`).
final class ProducerInternals {
    private static final String NAME = "org/apache/kafka/clients/producer/KafkaProducer";
    private static final ClassDesc PRODUCER = ClassDesc.ofInternalName(NAME);
    private static final ClassDesc GIVEN = ClassDesc.of("moldau.swap.client.config.Given");
    private static final ClassDesc VALUES = ClassDesc.of("moldau.swap.AgentValues");
    /// When the constructor has set this field, the settings are checked and the engine has not started yet.
    private static final String LAST_BEFORE_ENGINE = "interceptors";
    private static final List<Field> FIELDS = List.of(
            new Field("apiVersions", ClassDesc.of("org.apache.kafka.clients.ApiVersions")),
            new Field("clientId", CD_String),
            new Field("producerConfig", ClassDesc.of("org.apache.kafka.clients.producer.ProducerConfig")),
            new Field("metadata", ClassDesc.of("org.apache.kafka.clients.Metadata")));

    private record Field(String name, ClassDesc type) {}

    private ProducerInternals() {}

    static byte[] added(String name, byte[] classFile) {
        return name.equals(NAME) ? withAgentFields(classFile) : classFile;
    }

    private static byte[] withAgentFields(byte[] classFile) {
        byte[] declared = ClassFile.of().transformClass(ClassFile.of().parse(classFile), ClassTransform.endHandler(
                type -> FIELDS.forEach(each -> type.withField(each.name(), each.type(), ACC_PRIVATE | ACC_FINAL))));
        return CodeChanges.applied(ClassFile.of().parse(declared), ProducerInternals::takesGiven, (code, element) -> {
            code.with(element);
            if (element instanceof FieldInstruction field && field.opcode() == Opcode.PUTFIELD
                    && field.name().equalsString(LAST_BEFORE_ENGINE)) {
                fillFields(code);
            }
        });
    }

    private static boolean takesGiven(MethodModel method) {
        return method.methodName().equalsString(INIT_NAME) && method.methodTypeSymbol().parameterType(0).equals(GIVEN);
    }

    private static void fillFields(CodeBuilder code) {
        code.new_(VALUES).dup().aload(code.parameterSlot(0))
                .aload(code.receiverSlot()).getfield(PRODUCER, "listeners", CD_List)
                .invokespecial(VALUES, INIT_NAME, MethodTypeDesc.of(CD_void, GIVEN, CD_List));
        for (Field each : FIELDS) {
            code.dup().invokevirtual(VALUES, each.name(), MethodTypeDesc.of(each.type()))
                    .aload(code.receiverSlot()).swap().putfield(PRODUCER, each.name(), each.type());
        }
        code.pop();
    }
}
