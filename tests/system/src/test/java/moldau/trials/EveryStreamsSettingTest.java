package moldau.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.client.config.IgnoredClientSettings;
import moldau.client.consumer.ConsumerConfig;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.config.StreamsSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every setting of Streams is read by its code, is passed on to clients that read it, or is listed in
/// [StreamsSettings#IGNORED] with its reason. `EverySettingTest` does the same for a node.
@Tag("long")
@Tag("moldau.streams")
class EveryStreamsSettingTest {
    /// Classes that declare settings, judge their values, or hand them to the program without acting on them.
    private static final Set<String> NO_READERS =
            Set.of("StreamsSettings", "StreamsConfigChecks", "StreamsClientConfigs", "TopologyConfig",
                    "AssignmentConfigs");
    /// Read by the serde of lists, which puts their keys together.
    private static final String OF_LISTS = "default.list.";

    @Test
    void aSettingIsReadOrListedAsHavingNoEffect() throws Exception {
        Set<String> read = read();
        assertEquals(List.of(), complaints(StreamsSettings.TABLE, read));
        SettingTable larger = new SettingTable().include(StreamsSettings.TABLE);
        larger.add(Setting.ofInt("forgotten.ms", 1));
        assertEquals(List.of("forgotten.ms is neither read nor listed"), complaints(larger, read));
    }

    private static List<String> complaints(SettingTable table, Set<String> read) {
        List<String> complaints = new ArrayList<>();
        for (Setting<?> each : table.all()) {
            String key = each.key();
            boolean isListed = !StreamsSettings.IGNORED.why(key).isEmpty();
            boolean isOfClients = ConsumerConfig.configNames().contains(key)
                    && IgnoredClientSettings.CONSUMER.why(key).isEmpty();
            if (isListed && read.contains(key)) complaints.add(key + " is read, and listed as having no effect");
            if (!isListed && !read.contains(key) && !isOfClients && !key.startsWith(OF_LISTS)) {
                complaints.add(key + " is neither read nor listed");
            }
        }
        return complaints;
    }

    /// Streams reads most settings by their keys, which the compiler copies into the code. So it looks at instructions.
    private static Set<String> read() throws IOException, ReflectiveOperationException {
        Set<String> read = new HashSet<>();
        for (JavaClass each : new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("moldau.streams")) {
            if (NO_READERS.contains(each.getSimpleName())) continue;
            try (InputStream in = each.getSource().orElseThrow().getUri().toURL().openStream()) {
                for (MethodModel method : ClassFile.of().parse(in.readAllBytes()).methods()) {
                    boolean declares =
                            each.isEquivalentTo(StreamsConfig.class) && method.methodName().equalsString("<clinit>");
                    if (method.code().isEmpty() || declares) continue;
                    for (CodeElement instruction : method.code().get()) note(instruction, read);
                }
            }
        }
        return read;
    }

    private static void note(CodeElement instruction, Set<String> read) throws ReflectiveOperationException {
        if (instruction instanceof ConstantInstruction constant && constant.constantValue() instanceof String key) {
            read.add(key);
        } else if (instruction instanceof FieldInstruction field
                && field.owner().asSymbol().descriptorString().equals(StreamsSettings.class.descriptorString())
                && StreamsSettings.class.getField(field.name().stringValue()).get(null) instanceof Setting<?> setting) {
            read.add(setting.key());
        }
    }
}
