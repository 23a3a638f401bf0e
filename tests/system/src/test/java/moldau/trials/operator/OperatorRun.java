package moldau.trials.operator;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import moldau.trials.past.ClusterPast;

/// One seed of the random operator.
///
/// Each step runs real commands, checks their exit status against the model, and applies to the model what a success
/// promises. After each step, both clusters must equal their models in everything: records, offsets, settings, users,
/// ACLs, quotas, mirrors and deleted topics. So doing too much fails as doing too little does.
final class OperatorRun {
    private static final int STEPS = 40;

    private final Workplace at;
    private final EverydaySteps everyday;
    private final List<BackupSteps> locations;
    /// Each step is in here as often as its weight says.
    private final List<Runnable> steps = new ArrayList<>();

    private OperatorRun(Workplace at) {
        this.at = at;
        this.everyday = new EverydaySteps(at);
        this.locations = at.sites.stream().map(each -> new BackupSteps(at, each)).toList();
        addEverydaySteps();
        // Seeds that leave out a half get further with the other.
        int focus = at.chance.below(4);
        if (focus != 0) addMirrorSteps(new MirrorSteps(at, everyday));
        if (focus != 1) addBackupSteps();
    }

    /// @param files a directory for the commands
    /// @param reached counts how often each notable thing has happened
    /// @return the fingerprint of all that happened
    /// @throws AssertionError with the seed, and with all commands and their output
    static long run(long seed, Path files, Map<String, Integer> reached) {
        return run(new Workplace(seed, files, reached, ClusterPast.isDrawn(seed) ? EverydaySteps::age : null),
                at -> new OperatorRun(at).run());
    }

    /// As [#run(long, Path, Map)], for the seed's [ApplicationRun].
    static long runApplication(long seed, Path files, Map<String, Integer> reached) {
        return run(new Workplace(seed, files, reached, ClusterPast.isDrawn(seed) ? ApplicationRun::age : null),
                at -> new ApplicationRun(at).run());
    }

    private static long run(Workplace at, Consumer<Workplace> steps) {
        long seed = at.universe.seed();
        try {
            steps.accept(at);
            return at.universe.fingerprint();
        } catch (RuntimeException | AssertionError e) {
            System.out.println("seed " + seed + ":\n" + String.join("\n", at.story));
            throw new AssertionError("seed " + seed + " (repeat it with -Doperator.from=" + seed
                    + " -Doperator.seeds=1): " + e.getMessage(), e);
        }
    }

    private void run() {
        everyday.setUp();
        if (at.universe.seed() % 3 != 0) at.addDeclarativeTools();
        at.settle();
        for (int i = 0; i < STEPS; i++) {
            long events = at.universe.events();
            at.oneOf(steps).run();
            if (at.universe.events() > events) at.settle();
        }
    }

    private void add(int weight, Runnable step) {
        steps.addAll(Collections.nCopies(weight, step));
    }

    /// The first cluster is where the applications begin, so more happens there.
    private int side() {
        return at.oneIn(3) ? 1 : 0;
    }

    private OperatedSite site() {
        return at.sites.get(side());
    }

    private void addEverydaySteps() {
        add(3, () -> everyday.commit(site()));
        add(2, () -> everyday.createTopic(site()));
        add(3, () -> everyday.deleteTopic(site()));
        add(3, () -> everyday.undelete(site()));
        add(2, () -> everyday.changeAcl(site()));
        add(1, () -> everyday.changeDefault(site()));
        add(1, () -> everyday.changeRetention(site()));
        add(1, () -> everyday.changeUser(site()));
        add(1, () -> everyday.addQuota(site()));
        add(1, everyday::write);
    }

    private void addMirrorSteps(MirrorSteps mirrors) {
        add(5, mirrors::create);
        add(1, mirrors::rehearse);
        add(1, mirrors::moveAsLimitedUser);
        add(2, mirrors::verify);
        add(4, mirrors::promote);
        add(4, mirrors::failOver);
        add(2, mirrors::delete);
    }

    private void addBackupSteps() {
        add(7, () -> locations.get(side()).backUp());
        add(2, () -> locations.get(side()).damage());
        add(7, () -> RestoreSteps.restore(at, locations.get(side()), everyday));
        add(2, () -> RestoreSteps.restoreOffsets(at, locations.get(side())));
        add(1, () -> RestoreSteps.restoreAcls(at, locations.get(side())));
    }
}
