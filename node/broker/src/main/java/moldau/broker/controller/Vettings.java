package moldau.broker.controller;

import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import moldau.base.Addresses;
import moldau.base.Loop;
import moldau.base.World;
import moldau.broker.connection.Asker;
import moldau.broker.plugin.ChangePolicy;
import moldau.broker.quota.ClientQuotas;
import moldau.broker.quota.MutationBill;
import moldau.state.cluster.Problem;
import moldau.state.cluster.Vetting;
import moldau.wire.Errors;
import moldau.wire.message.Api;
import moldau.wire.message.Request;

/// Checks changes against quotas, policy plug-ins and DNS before the controller applies them. Quotas are checked
/// inline. Policies and DNS may block, so a dry run of the request finds its changes, which are then checked off the
/// controller's event loop. This class is used on that loop.
///
/// @param policy null without a policy plug-in
public record Vettings(World world, ClientQuotas quotas, ChangePolicy policy) {
    /// The checks for one request.
    ///
    /// @param verdicts the results of the slow checks, which were made beforehand
    record OfQuestion(Vettings all, MutationBill bill, Map<Change, Problem> verdicts) implements Vetting {
        @Override
        public Problem vet(Change change) {
            if (change instanceof OfPartitions(int count)) return bill.pay(count);
            if (!all.takesLong(change)) return Problem.NONE;
            return verdicts.getOrDefault(change, new Problem(
                    Errors.REQUEST_TIMED_OUT, "The cluster changed while this was being checked: try again."));
        }
    }

    OfQuestion of(Asker asker, Request question, int version, Map<Vetting.Change, Problem> verdicts) {
        return new OfQuestion(this, quotas.mutations(asker, question, version), verdicts);
    }

    /// Whether requests of this API need a dry run, because they may contain a change whose check can block.
    boolean wantsRehearsal(Api api) {
        return switch (api) {
            case CREATE_TOPICS, ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS -> policy != null;
            case ALTER_CLIENT_QUOTAS -> true;
            default -> false;
        };
    }

    boolean takesLong(Vetting.Change change) {
        return switch (change) {
            case Vetting.OfTopic _, Vetting.OfConfigs _ -> policy != null && policy.judges(change);
            case Vetting.OfHost(String name) -> Addresses.bytes(name) == null;
            case Vetting.OfPartitions _ -> false;
        };
    }

    /// @param changes those whose checks can block; at least one
    /// @param done runs later, on the controller's loop
    void judge(Collection<Vetting.Change> changes, Consumer<Map<Vetting.Change, Problem>> done) {
        Loop loop = world.loops().controller();
        var asked = new HashMap<Vetting.Change, CompletableFuture<Problem>>();
        for (Vetting.Change each : changes) {
            asked.put(each, each instanceof Vetting.OfHost(String name) ? lookUp(name, loop) : policy.judge(each));
        }
        CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new)).thenRun(() -> loop.insist(() -> {
            var verdicts = new HashMap<Vetting.Change, Problem>();
            asked.forEach((change, verdict) -> verdicts.put(change, verdict.join()));
            done.accept(verdicts);
        }));
    }

    private CompletableFuture<Problem> lookUp(String host, Loop loop) {
        // Apache Kafka's integration tests match on this text.
        var unknown = new Problem(Errors.INVALID_REQUEST, host + " is not a valid IP or resolvable host.");
        var verdict = new CompletableFuture<Problem>();
        // No name under `invalid` exists, and name servers are not to be asked for one (RFC 6761).
        if (("." + host.toLowerCase(Locale.ROOT)).matches(".*\\.invalid\\.?")) verdict.complete(unknown);
        else world.work().run(this, () -> {
            if (!world.network().addresses(host).isEmpty()) verdict.complete(Problem.NONE);
        }, loop, _ -> verdict.complete(unknown));
        return verdict;
    }
}
