package moldau.swap.renamer;

import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import moldau.schema.backport.CodeChanges;

/// Gives the producer the private fields through which Flink's and Hazelcast's exactly-once sinks resume transactions,
/// and the two calls that keep those fields and the producer in step. See the class `TransactionManager`.
final class ProducerTransactions {
    private static final String NAME = "org/apache/kafka/clients/producer/KafkaProducer";
    private static final ClassDesc PRODUCER = ClassDesc.ofInternalName(NAME);
    private static final ClassDesc ENGINE = ClassDesc.of("moldau.swap.client.engine.producer.ProducerEngine");
    private static final ClassDesc MANAGER =
            ClassDesc.of("org.apache.kafka.clients.producer.internals.TransactionManager");
    private static final String FIELD = "transactionManager";
    private static final ClassDesc SENDER_TYPE = ClassDesc.of("org.apache.kafka.clients.producer.internals.Sender");
    private static final String SENDER = "sender";

    private ProducerTransactions() {}

    static byte[] added(String name, byte[] classFile) {
        if (!name.equals(NAME)) return classFile;
        byte[] changed = ClassFile.of().transformClass(ClassFile.of().parse(classFile), ClassTransform.endHandler(
                type -> type.withField(FIELD, MANAGER, ACC_PRIVATE | ACC_FINAL)
                        .withField(SENDER, SENDER_TYPE, ACC_PRIVATE | ACC_FINAL)));
        changed = in(changed, INIT_NAME, (code, element) -> {
            code.with(element);
            if (element instanceof FieldInstruction field && field.opcode() == Opcode.PUTFIELD
                    && field.typeSymbol().equals(ENGINE)) {
                fillFields(code, field.name().stringValue());
            }
        });
        changed = in(changed, "transact", (code, element) -> {
            if (element instanceof ReturnInstruction) call(code, "afterCall");
            code.with(element);
        });
        return in(changed, "initTransactions", new CodeTransform() {
            @Override
            public void atStart(CodeBuilder code) {
                call(code, "beforeInit");
            }

            @Override
            public void accept(CodeBuilder code, CodeElement element) {
                code.with(element);
            }
        });
    }

    private static byte[] in(byte[] classFile, String method, CodeTransform change) {
        var model = ClassFile.of().parse(classFile);
        if (model.methods().stream().noneMatch(each -> each.methodName().equalsString(method))) {
            throw new IllegalStateException("The producer no longer has the method " + method);
        }
        return CodeChanges.applied(model, each -> each.methodName().equalsString(method), change);
    }

    private static void fillFields(CodeBuilder code, String engine) {
        int self = code.receiverSlot();
        code.aload(self).new_(MANAGER).dup().aload(self).getfield(PRODUCER, engine, ENGINE)
                .aload(self).invokevirtual(CD_Object, "getClass", MethodTypeDesc.of(CD_Class))
                .invokespecial(MANAGER, INIT_NAME, MethodTypeDesc.of(CD_void, ENGINE, CD_Class))
                .putfield(PRODUCER, FIELD, MANAGER)
                .aload(self).new_(SENDER_TYPE).dup().invokespecial(SENDER_TYPE, INIT_NAME, MTD_void)
                .putfield(PRODUCER, SENDER, SENDER_TYPE);
    }

    private static void call(CodeBuilder code, String method) {
        code.aload(code.receiverSlot()).getfield(PRODUCER, FIELD, MANAGER).invokevirtual(MANAGER, method, MTD_void);
    }
}
