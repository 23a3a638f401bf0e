package moldau.cli.apply;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import moldau.apply.ApplyRun;
import moldau.apply.ClusterFile;
import moldau.apply.FileInputs;
import moldau.apply.TargetCluster;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.DurableFile;
import moldau.cli.options.Arguments;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// `moldau apply FILE` and `moldau apply --export [FILE]`.
public final class ApplyCommand {
    private static final String EXPORT = "--export";
    private static final Map<String, ApplyRun.Choice> CHOICES = Map.of("--dry-run", ApplyRun.Choice.DRY_RUN,
            "--prune", ApplyRun.Choice.PRUNE, ApplyRun.DATA_LOSS_FLAG, ApplyRun.Choice.ALLOW_DATA_LOSS);

    private ApplyCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, RegistryOption.addTo(
                Session.grammar("moldau apply [FILE] [--dry-run] [--prune] [--allow-data-loss] [--export]"))
                .flag("--dry-run", "show and validate the plan, and change nothing")
                .flag("--prune", "delete what the file owns and its sections do not list")
                .flag(ApplyRun.DATA_LOSS_FLAG, "allow changes that can delete data, such as a shorter retention")
                .flag(EXPORT, "write the cluster's state to a new FILE, or to standard output"), words);
        if (given == null) return Exit.OK;
        CHOICES.keySet().forEach(each -> given.exclude(EXPORT, each));
        return given.has(EXPORT) ? export(terminal, given) : apply(terminal, given);
    }

    private static int apply(Terminal terminal, Arguments given) {
        ClusterFile file = ClusterFile.read(given.onlyWord("a YAML file, or - for standard input"), terminal.in(),
                terminal.environment());
        Set<ApplyRun.Choice> choices =
                CHOICES.keySet().stream().filter(given::has).map(CHOICES::get).collect(Collectors.toSet());
        Consumer<String> out = line -> {
            terminal.out().println(line);
            terminal.out().flush();
        };
        return connect(terminal, given, cluster -> out.accept(new ApplyRun(file, cluster, choices, out).run()));
    }

    private static int export(Terminal terminal, Arguments given) {
        String path = given.word(ClusterFile.STANDARD_STREAM);
        return connect(terminal, given, cluster -> {
            String text = ClusterFile.export(cluster);
            if (path.equals(ClusterFile.STANDARD_STREAM)) terminal.out().print(text);
            else write(Path.of(path), text);
        });
    }

    /// Writes the export atomically, because applying a truncated file with `--prune` would delete everything it lacks.
    /// An existing file is never replaced, because its comments and password sources cannot be exported.
    private static void write(Path file, String text) {
        try {
            DurableFile.ORDINARY.create(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (FileAlreadyExistsException _) {
            throw Failure.usage(file + " already exists").hint("to replace it", "moldau apply --export > " + file);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2030 OUTPUT_FAILED", file + " cannot be written: "
                    + (e instanceof NoSuchFileException ? "its directory does not exist" : FileInputs.reason(e)));
        }
    }

    private static int connect(Terminal terminal, Arguments given, Consumer<TargetCluster> work) {
        return Session.run(terminal, given, null, clients -> {
            work.accept(new TargetCluster(clients.admin(), clients.settings(),
                    RegistryOption.open(terminal, given, clients),
                    TargetCluster.once(warning -> terminal.err().println("warning " + Printable.escape(warning)))));
            return Exit.OK;
        });
    }
}
