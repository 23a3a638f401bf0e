package moldau.apply;

import java.util.List;

/// One top-level section of the YAML file, such as `topics` or `acls`.
interface FileSection {
    /// @throws FileProblem if the section lists something that the file does not own
    void checkOwnedBy(Ownership owned);

    /// Compares the section with the cluster, and changes nothing.
    ///
    /// @throws FileProblem if no changes can bring the cluster there
    List<PlannedChange> plan(PlanDraft draft);
}
