package moldau.cli.quota;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.AdminQuotas;
import moldau.wire.message.AlterClientQuotasRequest.Operation;

/// `moldau quota ls|set|rm|explain`.
public final class QuotaCommand {
    private static final String WHOM = " user|client|ip NAME [client NAME]";

    private QuotaCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "ls" -> list(terminal, rest);
            case "set" -> set(terminal, rest);
            case "rm" -> remove(terminal, rest);
            case "explain" -> explain(terminal, rest);
            default -> throw CommandNames.unknownVerb("quota", verb);
        };
    }

    private static int list(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau quota ls [-o json]")
                .choice("-o,--output", "json", "print one line of JSON for each entry"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> {
            Map<QuotaHolder, Map<QuotaOption, Double>> all = all(cluster);
            var holders = all.keySet().stream().sorted(Comparator.comparing(QuotaHolder::toString)).toList();
            if (given.has("-o")) {
                for (QuotaHolder each : holders) terminal.out().println(json(each, all.get(each)));
            } else if (!all.isEmpty()) {
                var table = new Table("WHO", "PRODUCE", "CONSUME", "TIME", "PARTITIONS", "CONNECTIONS");
                for (QuotaHolder each : holders) table.row(cells(each, all.get(each)));
                table.print(terminal.out());
            } else if (terminal.outIsPerson()) {
                terminal.out().println("no quotas");
            }
            return Exit.OK;
        });
    }

    private static Object[] cells(QuotaHolder holder, Map<QuotaOption, Double> quotas) {
        var cells = new ArrayList<>(List.of(holder.toString()));
        for (QuotaOption each : QuotaOption.values()) {
            cells.add(quotas.containsKey(each) ? each.show(quotas.get(each)) : "-");
        }
        return cells.toArray();
    }

    private static JsonObject json(QuotaHolder holder, Map<QuotaOption, Double> quotas) {
        var json = new JsonObject();
        for (String type : QuotaHolder.TYPES) {
            if (holder.names().containsKey(type)) json.with(type, holder.names().get(type));
        }
        quotas.forEach((quota, value) -> json.with(quota.key, QuotaOption.exact(value)));
        return json;
    }

    private static int set(Terminal terminal, List<String> words) {
        Grammar grammar = Session.grammar("moldau quota set" + WHOM);
        for (QuotaOption each : QuotaOption.values()) grammar.value(each.option(), each.argument, each.purpose);
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        QuotaHolder holder = QuotaHolder.of(given);
        var wanted = new EnumMap<QuotaOption, Double>(QuotaOption.class);
        for (QuotaOption each : named(given, holder)) wanted.put(each, each.read(given.get(each.option(), "")));
        if (wanted.isEmpty()) {
            throw grammar.misused("give at least one quota, such as "
                    + (holder.isAddress() ? "--connections 20" : "--produce 10MB"));
        }
        return Session.run(terminal, given, null, cluster -> {
            alter(cluster, holder, wanted.entrySet().stream()
                    .map(each -> AdminQuotas.change(each.getKey().key, each.getValue())).toList());
            wanted.forEach((quota, value) -> terminal.out().println(
                    Printable.escape(holder.toString()) + ": " + quota.word() + " " + quota.show(value)));
            return Exit.OK;
        });
    }

    private static int remove(Terminal terminal, List<String> words) {
        Grammar grammar = Session.grammar("moldau quota rm" + WHOM);
        for (QuotaOption each : QuotaOption.values()) grammar.flag(each.option(),
                "remove only this quota (default: all)");
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        QuotaHolder holder = QuotaHolder.of(given);
        List<QuotaOption> named = named(given, holder);
        return Session.run(terminal, given, null, cluster -> {
            List<Operation> gone = all(cluster).getOrDefault(holder, Map.of()).keySet().stream()
                    .filter(each -> named.isEmpty() || named.contains(each))
                    .map(each -> AdminQuotas.change(each.key, null)).toList();
            if (gone.isEmpty()) {
                throw Failure.of(Exit.NOT_FOUND, "", "no such quota is set").hint("list them", "moldau quota ls");
            }
            alter(cluster, holder, gone);
            terminal.out().println(gone.size() + (gone.size() == 1 ? " quota" : " quotas") + " removed");
            return Exit.OK;
        });
    }

    private static int explain(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau quota explain" + WHOM), words);
        if (given == null) return Exit.OK;
        QuotaHolder holder = QuotaHolder.of(given);
        return Session.run(terminal, given, null, cluster -> {
            Map<QuotaHolder, Map<QuotaOption, Double>> all = all(cluster);
            var table = new Table("QUOTA", "LIMIT", "SET FOR");
            for (QuotaOption quota : QuotaOption.values()) {
                if (!fits(quota, holder)) continue;
                holder.precedence().stream().filter(each -> all.getOrDefault(each, Map.of()).containsKey(quota))
                        .findFirst().ifPresentOrElse(
                                winner -> table.row(quota.word(), quota.show(all.get(winner).get(quota)), winner),
                                () -> table.row(quota.word(), "none", "-"));
            }
            table.print(terminal.out());
            return Exit.OK;
        });
    }

    private static boolean fits(QuotaOption quota, QuotaHolder holder) {
        return (quota == QuotaOption.CONNECTIONS) == holder.isAddress();
    }

    private static List<QuotaOption> named(Arguments given, QuotaHolder holder) {
        List<QuotaOption> named = Arrays.stream(QuotaOption.values()).filter(each -> given.has(each.option())).toList();
        if (named.stream().allMatch(each -> fits(each, holder))) return named;
        throw given.grammar().misused(
                "--connections applies only to IP addresses, and the other quotas only to users and client ids");
    }

    private static Map<QuotaHolder, Map<QuotaOption, Double>> all(ClusterClients cluster) {
        var all = new HashMap<QuotaHolder, Map<QuotaOption, Double>>();
        cluster.admin().quotas().all().forEach((entity, limits) -> {
            var quotas = new EnumMap<QuotaOption, Double>(QuotaOption.class);
            for (QuotaOption each : QuotaOption.values()) {
                if (limits.containsKey(each.key)) quotas.put(each, limits.get(each.key));
            }
            all.put(new QuotaHolder(entity), quotas);
        });
        return all;
    }

    private static void alter(ClusterClients cluster, QuotaHolder holder, List<Operation> operations) {
        cluster.admin().quotas().alter(Map.of(holder, operations), QuotaHolder::names, false)
                .naming(QuotaHolder::toString).await().all();
    }
}
