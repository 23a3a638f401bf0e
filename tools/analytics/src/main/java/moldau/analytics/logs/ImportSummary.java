package moldau.analytics.logs;

/// What became of the lines of a log.
public final class ImportSummary {
    long pageViews;
    long bots;
    long otherRequests;
    long otherSites;
    long excluded;
    long unreadable;
    long importedBefore;
    boolean isOlderCopy;
    String firstProblem = "";
    long earliestMs = Long.MAX_VALUE;

    /// The time of the earliest page view; [Long#MAX_VALUE] if there was none.
    public long earliestMs() {
        return earliestMs;
    }

    public long unreadable() {
        return unreadable;
    }

    /// The number of the first unreadable line, and the reason.
    public String firstProblem() {
        return firstProblem;
    }

    @Override
    public String toString() {
        return pageViews + " page views, " + bots + " by bots, " + otherRequests + " other requests"
                + (otherSites == 0 ? "" : ", " + otherSites + " for other sites")
                + (excluded == 0 ? "" : ", " + excluded + " excluded")
                + (unreadable == 0 ? "" : ", " + unreadable + " unreadable")
                + (importedBefore == 0 ? "" : "; the lines up to " + importedBefore + " were imported before")
                + (isOlderCopy ? ", so this shorter file is taken for an older copy" : "");
    }
}
