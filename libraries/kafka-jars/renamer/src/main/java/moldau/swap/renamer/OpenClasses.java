package moldau.swap.renamer;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.util.Set;

/// Classes that are final in our source, where Apache's are not and a program may have extended them.
final class OpenClasses {
    private static final Set<String> NAMES = Set.of(
            "org/apache/kafka/clients/admin/AdminClientConfig",
            "org/apache/kafka/clients/consumer/ConsumerConfig",
            "org/apache/kafka/clients/producer/ProducerConfig",
            "org/apache/kafka/common/config/SaslConfigs",
            "org/apache/kafka/common/config/SslConfigs",
            "org/apache/kafka/common/config/TopicConfig",
            "org/apache/kafka/streams/kstream/SessionWindowedDeserializer",
            "org/apache/kafka/streams/kstream/SessionWindowedSerializer",
            "org/apache/kafka/streams/kstream/TimeWindowedDeserializer",
            "org/apache/kafka/streams/kstream/TimeWindowedSerializer");

    private OpenClasses() {}

    static byte[] opened(String name, byte[] classFile) {
        if (!NAMES.contains(name)) return classFile;
        return ClassFile.of().transformClass(ClassFile.of().parse(classFile), (type, element) -> {
            if (element instanceof AccessFlags flags) type.withFlags(flags.flagsMask() & ~ClassFile.ACC_FINAL);
            else type.with(element);
        });
    }
}
