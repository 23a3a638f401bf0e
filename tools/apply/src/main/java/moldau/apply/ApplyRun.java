package moldau.apply;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.records.subject.RegistryError;

/// Applies a file once: plans, has the cluster validate every step, makes the changes, and reads the result back.
///
/// A run keeps no state and takes no lock. One that was interrupted is finished by the next, and runs of the same file
/// can overlap, because a step that somebody else has already made counts as done.
public final class ApplyRun {
    public static final String DATA_LOSS_FLAG = "--allow-data-loss";

    /// How long a broker may take to show a change that the controller has accepted.
    private static final long PROPAGATION_MS = 15_000;

    public enum Choice { DRY_RUN, PRUNE, ALLOW_DATA_LOSS }

    /// @param losses those of single steps, and those of the steps together
    private record Validated(List<PlannedChange> steps, List<FileProblem> losses) {}

    private final ClusterFile file;
    private final TargetCluster cluster;
    private final Set<Choice> choices;
    private final Consumer<String> out;
    private final ClusterAdmin admin;

    public ApplyRun(ClusterFile file, TargetCluster cluster, Set<Choice> choices, Consumer<String> out) {
        this.file = file;
        this.cluster = cluster;
        this.choices = choices;
        this.out = out;
        this.admin = cluster.admin();
    }

    /// @return a line that sums up the run
    /// @throws Failure with the cluster's refusal as its cause, if there was one
    public String run() {
        Validated validated = validatedPlan();
        List<PlannedChange> plan = validated.steps;
        if (plan.isEmpty()) return "no changes";
        plan.forEach(step -> step.lines().forEach(each -> out.accept(Printable.escape(each))));
        guardData(validated.losses);
        String count = size(plan) + (size(plan) == 1 ? " change" : " changes");
        if (choices.contains(Choice.DRY_RUN)) return count + " planned, none made";
        carryOut(plan);
        verify();
        return count + " made";
    }

    private PlanDraft newDraft() {
        return new PlanDraft(cluster, file.owned(), choices.contains(Choice.PRUNE));
    }

    private List<PlannedChange> plan(PlanDraft draft) {
        return file.sections().stream().flatMap(each -> each.plan(draft).stream()).toList();
    }

    private Validated validatedPlan() {
        Wait wait = admin.waiting().upTo(PROPAGATION_MS);
        while (true) {
            try {
                PlanDraft draft = newDraft();
                List<PlannedChange> plan = plan(draft);
                plan.forEach(this::validate);
                LockoutCheck.check(draft);
                return new Validated(plan, Stream.concat(plan.stream().flatMap(each -> each.losses().stream()),
                        new DeadLetterCheck(draft).losses().stream()).toList());
            } catch (FileProblem e) {
                if (!ClusterRefusals.isRace(e.getCause()) || !wait.again()) throw e.failure(file.name());
            }
        }
    }

    private void validate(PlannedChange step) {
        try {
            step.check().run();
        } catch (Refused e) {
            // Brokers validate a change only for somebody who may make it, and a reviewer may only read.
            if (!choices.contains(Choice.DRY_RUN) || !ClusterRefusals.lacksPermission(e)) throw step.problem(e);
            cluster.warnings().accept(step.at().problem("the cluster has not validated this change, because you lack"
                    + " the permission to make it").text(file.name()));
        }
    }

    private void guardData(List<FileProblem> found) {
        List<String> losses = found.stream().map(each -> each.text(file.name())).toList();
        if (losses.isEmpty() || choices.contains(Choice.ALLOW_DATA_LOSS)) {
            losses.forEach(cluster.warnings());
            return;
        }
        Failure failure = Failure.of(Exit.FAILED, "M-2211 WOULD_DELETE_DATA",
                "the plan can delete data, so nothing was changed");
        losses.forEach(each -> failure.hint("because", each));
        throw failure.hint("if you mean it", "run moldau apply with " + DATA_LOSS_FLAG);
    }

    private void carryOut(List<PlannedChange> plan) {
        for (int i = 0; i < plan.size(); i++) {
            try {
                withinQuota(plan.get(i).action());
            } catch (Refused | Unreachable | RegistryError e) {
                // Another client may have made the same change concurrently. The final verification checks that.
                if (ClusterRefusals.isRace(e)) continue;
                int made = size(plan.subList(0, i))
                        + size(plan.stream().skip(i).filter(each -> each.isMadeEarly().getAsBoolean()).toList());
                throw unfinished(plan.get(i).problem(e).text(file.name()) + " (after " + made + " of " + size(plan)
                        + " changes)").causedBy(e);
            }
        }
    }

    /// Retries the action while it is throttled. A file with many topics can exceed the controller mutation quota.
    private void withinQuota(Runnable action) {
        Wait wait = admin.waiting().upTo(admin.timeoutMs());
        while (true) {
            try {
                action.run();
                return;
            } catch (Refused e) {
                if (!ClusterRefusals.isThrottling(e) || !wait.again()) throw e;
                wait.pause(e.throttleTimeMs());
            }
        }
    }

    private void verify() {
        Wait wait = admin.waiting().upTo(PROPAGATION_MS);
        while (true) {
            Failure failure;
            try {
                Optional<PlannedChange> left =
                        plan(newDraft()).stream().filter(PlannedChange::isVerifiable).findFirst();
                if (left.isEmpty()) return;
                failure = unfinished(left.get().at().problem("the cluster still differs, perhaps because somebody"
                        + " else is changing it: " + left.get().lines().getFirst()).text(file.name()));
            } catch (FileProblem e) {
                failure = unfinished(e.text(file.name()));
            } catch (Refused | Unreachable | RegistryError e) {
                String text = "the cluster accepted all changes, but they cannot be read back: " + e.getMessage();
                // The file may have changed the permissions or the password of this very user.
                if (ClusterRefusals.isDenial(e)) {
                    cluster.warnings().accept(text);
                    return;
                }
                failure = unfinished(text).causedBy(e);
            }
            if (!wait.again()) throw failure;
        }
    }

    private static int size(List<PlannedChange> plan) {
        return plan.stream().mapToInt(each -> each.lines().size()).sum();
    }

    private static Failure unfinished(String message) {
        return Failure.of(Exit.FAILED, "M-2212 PARTLY_APPLIED", message).hint("to finish", "apply the file again");
    }
}
