package moldau.cli.schema;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rule.CompatibilityLevel;
import moldau.registry.rule.RegistryMode;

/// `moldau schema ls|get|add|check|delete|config`.
public final class SchemaCommand {
    /// The option value that removes a compatibility level or mode, so that the context's or the global one applies.
    private static final String INHERIT = "inherit";

    private SchemaCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "ls" -> list(terminal, rest);
            case "get" -> get(terminal, rest);
            case "add" -> add(terminal, rest);
            case "check" -> check(terminal, rest);
            case "delete" -> delete(terminal, rest);
            case "config" -> config(terminal, rest);
            default -> throw CommandNames.unknownVerb("schema", verb);
        };
    }

    private static Grammar grammar(String usage) {
        return RegistryOption.addTo(Session.grammar("moldau schema " + usage));
    }

    private static int ask(Terminal terminal, Arguments given, ToIntFunction<RegistryClient> work) {
        return Session.run(terminal, given, null,
                cluster -> work.applyAsInt(RegistryOption.open(terminal, given, cluster)));
    }

    private static int list(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("ls [SUBJECT]")
                .flag("--deleted", "include soft-deleted subjects and versions")
                .choice("-o,--output", "json", "print one line of JSON for each entry, with its schema"), words);
        if (given == null) return Exit.OK;
        String subject = given.word(null);
        boolean withDeleted = given.has("--deleted");
        return ask(terminal, given, registry -> {
            List<SubjectVersion> versions = subject == null ? registry.latest(withDeleted)
                    : registry.history(subject, withDeleted);
            if (given.has("--output")) {
                for (SubjectVersion each : versions) terminal.out().println(PlainJson.write(each.json()));
                return Exit.OK;
            }
            var table = new Table("SUBJECT", "VERSION", "ID", "TYPE");
            for (SubjectVersion each : versions) {
                table.row(Printable.escape(each.subject()), each.version(), each.id(),
                        each.definition().type() + (each.isDeleted() ? " (deleted)" : ""));
            }
            table.print(terminal.out());
            return Exit.OK;
        });
    }

    private static int get(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("get [SUBJECT] [--version number | --id number]")
                .value("--version", "number", "the version to print (default: the latest)")
                .value("--id", "number", "print the schema with this id, which records carry"), words);
        if (given == null) return Exit.OK;
        given.exclude("--version", "--id");
        String subject = given.has("--id") ? given.word("") : given.onlyWord("a subject, or --id");
        int id = given.integer("--id", 0, 1);
        return ask(terminal, given, registry -> {
            SchemaDefinition found = given.has("--id") ? registry.byId(id, subject)
                    : registry.version(subject, given.get("--version", RegistryClient.LATEST)).definition();
            terminal.out().println(found.text().stripTrailing());
            return Exit.OK;
        });
    }

    private static SchemaDefinition source(Terminal terminal, Arguments given) {
        if (given.words().size() != 2) {
            throw given.grammar().misused("expected a subject and a file, or - for standard input");
        }
        return SchemaSource.read(terminal, given, given.words().getLast());
    }

    private static int add(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, SchemaSource.addTo(grammar("add SUBJECT FILE"))
                .flag("--normalize", "normalize the schema, so that a different order does not make a new version")
                .value("--id", "number", "register the schema with this number; needs IMPORT mode")
                .value("--version", "number", "register the schema with this number; needs IMPORT mode"), words);
        if (given == null) return Exit.OK;
        SchemaDefinition definition = source(terminal, given);
        Map<String, Object> chosen = PlainJson.object();
        for (String each : List.of("id", "version")) {
            if (given.has("--" + each)) chosen.put(each, given.integer("--" + each, 0, 1));
        }
        return ask(terminal, given, registry -> {
            SubjectVersion made = registry.register(given.words().getFirst(), definition, given.has("--normalize"),
                    chosen);
            terminal.out().println(made.subject() + ": version " + made.version() + ", id " + made.id());
            return Exit.OK;
        });
    }

    private static int check(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, SchemaSource.addTo(grammar("check SUBJECT FILE")), words);
        if (given == null) return Exit.OK;
        SchemaDefinition definition = source(terminal, given);
        String subject = given.words().getFirst();
        return ask(terminal, given, registry -> {
            List<String> conflicts = registry.conflicts(subject, definition);
            terminal.out().println((conflicts.isEmpty() ? "compatible" : "incompatible") + " with " + subject
                    + ", whose level is " + registry.level(subject) + (isThere(registry, subject) ? ""
                    : " and which has no versions"));
            for (String each : conflicts) terminal.out().println("  " + Printable.escape(each));
            return conflicts.isEmpty() ? Exit.OK : Exit.FAILED;
        });
    }

    /// Whether the subject has versions. Any schema is compatible with a missing subject, which could hide a typo.
    private static boolean isThere(RegistryClient registry, String subject) {
        try {
            return !registry.versions(subject, false).isEmpty();
        } catch (RegistryError e) {
            if (e.code() == RegistryError.NO_SUBJECT) return false;
            throw e;
        }
    }

    private static int delete(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("delete SUBJECT [--version number] [--permanent] [--yes]")
                .value("--version", "number", "delete only this version")
                .flag("--permanent", "permanently delete what is already soft-deleted")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String subject = given.onlyWord("a subject");
        boolean permanent = given.has("--permanent");
        return ask(terminal, given, registry -> {
            registry.versions(subject, true);
            String version = pinned(registry, subject, given.get("--version", null), permanent);
            String plan = (version == null ? subject : "version " + version + " of " + subject) + (permanent
                    ? " will be deleted permanently. Records can then no longer be decoded, unless another subject has"
                            + " their schema."
                    : " will be soft-deleted and no longer listed. Records can still be decoded.");
            if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
            terminal.out().println(subject + ": deleted " + (permanent ? "permanently" : "softly") + ", versions "
                    + registry.delete(subject, version, permanent));
            return Exit.OK;
        });
    }

    /// Resolves `latest` to a version number. Otherwise another version would be deleted if one is registered before
    /// the confirmation, or if the request is retried after a disconnect.
    ///
    /// @param version null for all versions
    private static String pinned(RegistryClient registry, String subject, String version, boolean withDeleted) {
        boolean isLatest = RegistryClient.LATEST.equalsIgnoreCase(version) || "-1".equals(version);
        return isLatest ? Collections.max(registry.versions(subject, withDeleted)).toString() : version;
    }

    private static int config(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("config [SUBJECT] [--compatibility level] [--mode mode]")
                .choice("--compatibility", choices(CompatibilityLevel.values()),
                        "set the compatibility level that new versions must meet")
                .choice("--mode", choices(RegistryMode.values()),
                        "set the mode, which decides whether schemas can be registered")
                .flag("--force", "switch to IMPORT mode even if schemas exist"), words);
        if (given == null) return Exit.OK;
        given.require("--force", "--mode");
        // An unset variable in a script must not change the global configuration by accident.
        if (given.words().contains("")) {
            throw given.grammar().misused("the subject name is empty; leave it out to mean all subjects");
        }
        String scope = given.word(SubjectNames.ALL);
        return ask(terminal, given, registry -> {
            // A read-only subject rejects compatibility changes, so a writable mode is set first and a read-only mode
            // last.
            boolean closes = given.get("--mode", "").startsWith("readonly");
            if (given.has("--mode") && !closes) registry.setMode(scope, chosen(given, "--mode"), given.has("--force"));
            if (given.has("--compatibility")) registry.setLevel(scope, chosen(given, "--compatibility"));
            if (closes) registry.setMode(scope, chosen(given, "--mode"), false);
            terminal.out().println((scope.isEmpty() ? "all subjects" : scope) + ": compatibility "
                    + registry.level(scope) + ", mode " + registry.mode(scope));
            return Exit.OK;
        });
    }

    private static String choices(Enum<?>[] all) {
        var choices = new StringBuilder();
        for (Enum<?> each : all) choices.append(each.name().toLowerCase(Locale.ROOT)).append('|');
        return choices + INHERIT;
    }

    /// Returns the option's value in upper case, or null for `inherit`.
    private static String chosen(Arguments given, String option) {
        String word = given.get(option, "");
        return word.equals(INHERIT) ? null : word.toUpperCase(Locale.ROOT);
    }
}
