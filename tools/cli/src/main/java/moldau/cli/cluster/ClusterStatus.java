package moldau.cli.cluster;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.local.LocalCluster;
import moldau.cli.local.LocalNode;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.MetadataResponse;

/// `moldau cluster status [--watch]`: which nodes run, who leads what, and what lags behind. Of any cluster; of one
/// that `cluster up` made it knows the processes too, and shows them when none answers.
final class ClusterStatus {
    private static final String CLEAR = "\u001b[H\u001b[2J";
    private static final String TIMEOUT_MS = "3000";
    /// In JSON; a table has a dash for it.
    private static final int UNKNOWN = -1;

    /// What the cluster says of itself.
    ///
    /// @param registered brokers, those that are away too
    private record Heard(MetadataResponse metadata, DescribeClusterResponse registered, int controller) {
        boolean isIn(int node) {
            return metadata.brokers().stream().anyMatch(each -> each.nodeId() == node);
        }

        String state(int node, String whenOut) {
            return !isIn(node) ? whenOut : controller == node ? "controller" : "in";
        }

        Stream<MetadataResponse.Partition> partitions() {
            return metadata.topics().stream().flatMap(each -> each.partitions().stream());
        }
    }

    /// @param address null if it is not known
    private record Row(int node, String address, long pid, String state, boolean runs) {}

    private final boolean isJson;

    private ClusterStatus(boolean isJson) {
        this.isJson = isJson;
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau cluster status [--watch] [-o json]")
                .value("--dir", "directory", "the directory of a cluster that `cluster up` created (default: "
                        + LocalCluster.FOLDER + ", if it exists)")
                .flag("-w,--watch", "refresh every second")
                .choice("-o,--output", "json", "print one line of JSON for each node"), words);
        if (given == null) return Exit.OK;
        var status = new ClusterStatus(given.has("--output"));
        boolean isElsewhere = false;
        for (String each : List.of("--brokers", "--command-config", "-X")) {
            given.exclude("--dir", each);
            isElsewhere |= given.has(each);
        }
        LocalCluster local = ClusterCommand.cluster(given);
        if (given.has("--dir") || !isElsewhere && !local.nodes().isEmpty()) {
            if (local.nodes().isEmpty()) local.node(1);
            return show(terminal, given, () -> status.ofLocal(local));
        }
        return Session.run(terminal, given, null, cluster ->
                show(terminal, given, () -> status.ofAny(cluster, given.has("--watch"))));
    }

    private static int show(Terminal terminal, Arguments given, Supplier<String> look) {
        if (!given.has("--watch")) {
            terminal.out().print(look.get());
            return Exit.OK;
        }
        try (Stopping stopping = Stopping.onSignal()) {
            while (!stopping.isAsked()) {
                String text = look.get();
                if (terminal.outIsPerson()) terminal.out().print(CLEAR);
                terminal.out().print(text);
                terminal.out().flush();
                TimeUnit.SECONDS.sleep(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Exit.OK;
    }

    private static Heard ask(ClusterClients cluster) {
        return new Heard(cluster.admin().topics().withBrokers(null), registered(cluster),
                cluster.activeController());
    }

    /// Apache Kafka before 4.0 tells nothing of brokers that are away; their replicas do.
    private static DescribeClusterResponse registered(ClusterClients cluster) {
        try {
            return cluster.admin().nodes().describe(true, false);
        } catch (Refused e) {
            return DescribeClusterResponse.DEFAULT;
        }
    }

    private String ofLocal(LocalCluster local) {
        Heard heard;
        try (var cluster = new ClusterClients(local.addresses(),
                Map.of("default.api.timeout.ms", TIMEOUT_MS, "request.timeout.ms", TIMEOUT_MS))) {
            heard = ask(cluster);
        } catch (Unreachable | Refused e) {
            heard = null;
        }
        // Others may have joined those of the folder.
        SortedMap<Integer, Row> rows = heard == null ? new TreeMap<>() : rows(heard);
        for (LocalNode each : local.nodes()) {
            ProcessHandle process = each.process();
            String state = process == null ? "stopped" : heard == null ? "running" : heard.state(each.id(), "joining");
            rows.put(each.id(),
                    new Row(each.id(), each.address(), process == null ? UNKNOWN : process.pid(), state,
                            process != null));
        }
        return text(rows.values(), heard);
    }

    /// @param goesOn whether a cluster that does not answer is something to show, and no failure
    private String ofAny(ClusterClients cluster, boolean goesOn) {
        try {
            Heard heard = ask(cluster);
            return text(rows(heard).values(), heard);
        } catch (Unreachable e) {
            if (!goesOn) throw e;
            return isJson ? "" : "none answers: " + e.getMessage() + "\n";
        }
    }

    private static SortedMap<Integer, Row> rows(Heard heard) {
        var addresses = new TreeMap<Integer, String>();
        heard.partitions().forEach(each -> each.replicaNodes().forEach(id -> addresses.put(id, null)));
        for (var each : heard.registered().brokers()) addresses.put(each.brokerId(), each.host() + ":" + each.port());
        for (var each : heard.metadata().brokers()) addresses.put(each.nodeId(), each.host() + ":" + each.port());
        var rows = new TreeMap<Integer, Row>();
        addresses.forEach((id, at) -> rows.put(id, new Row(id, at, UNKNOWN, heard.state(id, "away"), heard.isIn(id))));
        return rows;
    }

    /// @param heard null if nobody answers
    private String text(Collection<Row> rows, Heard heard) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        var table = new Table("NODE", "ADDRESS", "PROCESS", "STATE", "LEADS", "REPLICAS", "BEHIND");
        for (Row row : rows) {
            int id = row.node();
            long leads = count(heard, each -> each.leaderId() == id);
            long replicas = count(heard, each -> each.replicaNodes().contains(id));
            long behind = count(heard, each -> each.replicaNodes().contains(id) && !each.isrNodes().contains(id));
            if (isJson) {
                out.println(new JsonObject().with("node", id).with("address", row.address()).with("pid", row.pid())
                        .with("state", row.state()).with("leads", leads).with("replicas", replicas)
                        .with("behind", behind));
            }
            table.row(id, row.address() == null ? "-" : row.address(), shown(row.pid()), row.state(), shown(leads),
                    shown(replicas), shown(behind));
        }
        if (isJson) return bytes.toString(StandardCharsets.UTF_8);
        out.println(rows.stream().filter(Row::runs).count() + " of " + rows.size() + " nodes run; "
                + (heard == null ? "none answers" : count(heard, _ -> true) + " partitions, "
                        + count(heard, each -> each.leaderId() < 0) + " without a leader, "
                        + count(heard, each -> each.isrNodes().size() < each.replicaNodes().size())
                        + " with a replica behind"));
        out.println();
        table.print(out);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static long count(Heard heard, Predicate<MetadataResponse.Partition> which) {
        return heard == null ? UNKNOWN : heard.partitions().filter(which).count();
    }

    private static String shown(long number) {
        return number == UNKNOWN ? "-" : Long.toString(number);
    }
}
