package moldau.trials.mirrors;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/// Types the commands of one section of a guide, in their order, and prints what they say. It must type them all.
final class GuideReader implements AutoCloseable {
    private static final Pattern COMMAND = Pattern.compile("(?m)^ *\\./moldau (.*)$");

    private final Deque<String> commands = new ArrayDeque<>();
    private final MirrorSide home;

    /// @param page below `docs`
    /// @param home the cluster for the commands that name none
    /// @param ours what stands for the names and addresses of the guide's example
    GuideReader(String page, String heading, MirrorSide home, Map<String, String> ours) throws IOException {
        this.home = home;
        String section = Files.readString(Path.of("../../docs", page)).split("\n## " + heading + "\n")[1];
        COMMAND.matcher(section.split("\n## ")[0]).results().forEach(each -> {
            String command = each.group(1).replace("'", "");
            for (var name : ours.entrySet()) command = command.replace(name.getKey(), name.getValue());
            commands.add(command);
        });
        System.out.println("## " + heading);
    }

    /// Runs the next command, which must succeed.
    ///
    /// @param verb what the test takes that command to be
    String type(String verb) {
        return print(take(verb), run(commands.poll()));
    }

    /// As [#type], with `ours` in place of `theirs`.
    String type(String verb, String theirs, String ours) {
        assertTrue(take(verb).contains(theirs), commands.peek());
        commands.addFirst(commands.poll().replace(theirs, ours));
        return type(verb);
    }

    /// Repeats the next command until it succeeds, where the guide says so.
    String repeat(String verb) throws Exception {
        String command = take(verb);
        var last = new AtomicReference<MirrorSide.Printed>();
        MirrorSide.await(() -> command + ", which says\n" + last, () -> {
            Thread.sleep(last.get() == null ? 0 : 1_000);
            return last.updateAndGet(_ -> run(command)).exit() == 0;
        });
        return print(commands.poll(), last.get());
    }

    private String take(String verb) {
        assertTrue(!commands.isEmpty() && commands.peek().contains(verb), "the guide goes on with " + commands);
        return commands.peek();
    }

    private MirrorSide.Printed run(String command) {
        var words = new ArrayList<>(List.of(command.split(" +")));
        if (!words.contains("-b")) words.addAll(List.of("-b", home.address()));
        return MirrorSide.run(words);
    }

    private static String print(String command, MirrorSide.Printed printed) {
        System.out.print("$ moldau " + command + '\n' + printed.text());
        return printed.orFail();
    }

    @Override
    public void close() {
        assertTrue(commands.isEmpty(), "these commands of the guide were not typed: " + commands);
    }
}
