package moldau.apply;

import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// One step of a plan.
///
/// @param at the part of the file that asks for it
/// @param lines what the plan shows, each beginning with `+`, `~` or `-`
/// @param check has the cluster validate the step without carrying it out
/// @param isMadeEarly whether its [ChangeBatch] has carried it out together with an earlier step
/// @param losses each way in which the step deletes data
/// @param isVerifiable false if the cluster does not show the result, so that every plan has the step again
record PlannedChange(YamlValue at, List<String> lines, Runnable check, Runnable action, BooleanSupplier isMadeEarly,
        List<FileProblem> losses, boolean isVerifiable) {
    static PlannedChange of(YamlValue at, List<String> lines, Runnable action) {
        return new PlannedChange(at, lines, () -> { }, action, () -> false, List.of(), true);
    }

    PlannedChange checkedBy(Runnable other) {
        return new PlannedChange(at, lines, other, action, isMadeEarly, losses, isVerifiable);
    }

    PlannedChange losing(List<FileProblem> others) {
        return new PlannedChange(at, lines, check, action, isMadeEarly, others, isVerifiable);
    }

    PlannedChange losing(String what) {
        return losing(List.of(at.problem(what)));
    }

    PlannedChange unverifiable() {
        return new PlannedChange(at, lines, check, action, isMadeEarly, losses, false);
    }

    /// Attributes an error to the line of the setting that its message names, or else to the line of this step.
    FileProblem problem(RuntimeException refusal) {
        Stream<YamlValue> settings = !at.isMap() ? Stream.empty() : at.find(WantedSettings.KEY).stream()
                .filter(YamlValue::isMap).flatMap(each -> each.entries().values().stream());
        YamlValue culprit = settings.filter(each -> refusal.getMessage().contains(each.name()))
                .max(Comparator.comparingInt(each -> each.name().length())).orElse(at);
        return new FileProblem(culprit.line(), refusal.getMessage(), refusal);
    }
}
