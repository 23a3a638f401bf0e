package moldau.cli.doctor;

/// The outcome of one step.
///
/// @param step what was checked, such as `broker 2`
/// @param text sentences that say what was found
/// @param fix sentences that say what to change; empty if nothing needs changing
record CheckResult(Status status, String step, String text, String fix) {
    enum Status { OK, SKIPPED, WARNING, FAILED }

    static CheckResult ok(String step, String text) {
        return new CheckResult(Status.OK, step, text, "");
    }

    static CheckResult skipped(String step, String text) {
        return new CheckResult(Status.SKIPPED, step, text, "");
    }

    static CheckResult warning(String step, String text, String fix) {
        return new CheckResult(Status.WARNING, step, text, fix);
    }

    static CheckResult failed(String step, String text, String fix) {
        return new CheckResult(Status.FAILED, step, text, fix);
    }

    CheckResult asWarning() {
        return status == Status.FAILED ? warning(step, text, fix) : this;
    }
}
