package moldau.trials.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.streams.KafkaStreams;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A subclass that counts, traces or releases something in several overloads must be called as often as with Apache's
/// classes. So each public method has to call the same other public methods.
class OverriddenCallsTest {
    @ParameterizedTest
    @ValueSource(classes = {KafkaConsumer.class, KafkaShareConsumer.class, KafkaProducer.class, KafkaStreams.class})
    void overloadsCallEachOtherAsApachesDo(Class<?> ours) throws IOException {
        assertEquals(callsAmongOverloads(PublicCalls.apaches(ours)), callsAmongOverloads(ours));
    }

    private static Set<String> callsAmongOverloads(Class<?> type) throws IOException {
        ClassModel model;
        try (var in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
            model = ClassFile.of().parse(in.readAllBytes());
        }
        List<MethodModel> open = model.methods().stream().filter(each -> each.flags().has(AccessFlag.PUBLIC)).toList();
        Set<String> calls = new TreeSet<>();
        for (MethodModel caller : open) {
            for (var each : caller.code().orElseThrow()) {
                if (each instanceof InvokeInstruction call && call.opcode() == Opcode.INVOKEVIRTUAL
                        && call.owner().equals(model.thisClass()) && call.name().equals(caller.methodName())
                        && open.stream().anyMatch(it -> it.methodName().equals(call.name())
                                && it.methodType().equals(call.type()))) {
                    calls.add(call.name() + caller.methodTypeSymbol().displayDescriptor() + " calls "
                            + call.typeSymbol().displayDescriptor());
                }
            }
        }
        return calls;
    }
}
