package moldau.cli.apply;

import java.util.List;

/// One top-level section of the YAML file, such as `topics` or `acls`.
interface FileSection {
    /// Compares the section with the cluster, and changes nothing.
    ///
    /// @param prunes whether to delete what the section does not list
    /// @throws FileProblem if no changes can bring the cluster there
    List<PlannedChange> plan(TargetCluster cluster, boolean prunes);
}
