package moldau.trials.command;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.broker.Node;

/// Finds the places where the broker's classes set timers: the calls of `Loop.at`, and the calls of methods that take a
/// task and call it. So each job of a class that schedules them all in one method counts by itself.
final class TimerSites {
    private static final String LOOP_AT = "moldau/base/Loop.at(JLmoldau/base/Task;)Lmoldau/base/Loop$Timer;";

    /// A call, as a frame of the stack shows it.
    ///
    /// @param index of its instruction in the method
    record Site(String type, String method, int index) {
        static Site of(StackWalker.StackFrame frame) {
            return new Site(frame.getClassName(), frame.getMethodName(), frame.getByteCodeIndex());
        }

        /// The simple name of the outermost class, and the method as it stands in the source.
        String name() {
            return type.replaceAll(".*\\.|\\$.*", "") + '.' + method.replaceAll("^lambda\\$|\\$\\d+$", "");
        }
    }

    /// @param caller and `called` are methods with their classes and descriptors
    private record Call(Site site, int line, String caller, String called) {}

    private TimerSites() {}

    /// @return the sites with their lines in the source
    static Map<Site, Integer> all() throws IOException, URISyntaxException {
        Path classes = Path.of(Node.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Call> calls;
        if (Files.isDirectory(classes)) {
            calls = calls(classes);
        } else {
            try (FileSystem jar = FileSystems.newFileSystem(classes)) {
                calls = calls(jar.getPath("/moldau"));
            }
        }
        Set<String> schedulers = calls.stream().filter(each -> each.called.equals(LOOP_AT)).map(Call::caller)
                .filter(each -> !each.contains("lambda$") && each.matches(".*\\(.*/(Task|Runnable);.*\\).*"))
                .collect(Collectors.toSet());
        var sites = new HashMap<Site, Integer>();
        for (Call each : calls) {
            if (each.called.equals(LOOP_AT) || schedulers.contains(each.called)) sites.put(each.site, each.line);
        }
        return sites;
    }

    private static List<Call> calls(Path root) throws IOException {
        var calls = new ArrayList<Call>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                ClassModel type = ClassFile.of().parse(file);
                for (MethodModel each : type.methods()) collect(type.thisClass().asInternalName(), each, calls);
            }
        }
        return calls;
    }

    private static void collect(String type, MethodModel method, List<Call> calls) {
        String name = method.methodName().stringValue();
        int index = 0;
        int line = 0;
        for (CodeElement each : method.code().map(code -> code.elementList()).orElse(List.of())) {
            if (each instanceof LineNumber number) line = number.line();
            if (each instanceof InvokeInstruction call) {
                calls.add(new Call(new Site(type.replace('/', '.'), name, index), line,
                        type + '.' + name + method.methodType(),
                        call.owner().asInternalName() + '.' + call.name() + call.type()));
            }
            if (each instanceof Instruction instruction) index += instruction.sizeInBytes();
        }
    }
}
