package moldau.cli.connect;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.Map;

/// Makes copies of three classes of Apache's worker that call `KeptNulls`.
///
/// A worker has no setting for the defaults of its connectors' converters and transforms. Changing a connector's file
/// would miss those that come through the REST API or are stored already, and `Flatten` has no setting at all.
final class NullRedirection {
    /// The class cannot be loaded in this process, which has no Connect.
    static final String TARGET = "moldau.registry.connect.KeptNulls";
    static final List<String> CALLERS = List.of("org/apache/kafka/connect/runtime/ConnectorConfig.class",
            "org/apache/kafka/connect/runtime/isolation/Plugins.class",
            "org/apache/kafka/connect/transforms/Flatten.class");
    /// The class that declares each redirected method.
    private static final Map<String, ClassDesc> RECEIVERS = Map.of(
            "originalsWithPrefix(Ljava/lang/String;)Ljava/util/Map;",
            ClassDesc.of("org.apache.kafka.common.config.AbstractConfig"),
            "get(Lorg/apache/kafka/connect/data/Field;)Ljava/lang/Object;",
            ClassDesc.of("org.apache.kafka.connect.data.Struct"));

    private static final CodeTransform CALLS = (code, part) -> {
        if (part instanceof InvokeInstruction call
                && RECEIVERS.get(call.name().stringValue() + call.type().stringValue()) instanceof ClassDesc receiver) {
            code.invokestatic(ClassDesc.of(TARGET), call.name().stringValue(),
                    call.typeSymbol().insertParameterTypes(0, receiver));
        } else {
            code.with(part);
        }
    };

    private NullRedirection() {}

    /// The stack maps are copied. They stay valid, and computing new ones would need Connect's classes.
    static byte[] of(byte[] classFile) {
        ClassFile format = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        return format.transformClass(format.parse(classFile), ClassTransform.transformingMethods((method, part) -> {
            if (part instanceof CodeModel body) {
                method.transformCode(body, CALLS.andThen(CodeTransform.endHandler(
                        code -> body.findAttribute(Attributes.stackMapTable()).ifPresent(code::with))));
            } else {
                method.with(part);
            }
        }));
    }
}
