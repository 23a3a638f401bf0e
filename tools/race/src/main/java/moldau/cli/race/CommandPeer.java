package moldau.cli.race;

/// A program that people use instead of our commands. The race installs none of them.
enum CommandPeer {
    KCAT("kcat", "kcat -V | sed -n 's/^Version \\([^ ]*\\).*/\\1/p'"),
    JQ("jq", "jq --version | sed 's/^jq-//'"),
    DUCKDB("DuckDB", "python3 -c 'import duckdb; print(duckdb.__version__)'"),
    FASTAVRO("fastavro", "python3 -c 'import fastavro; print(fastavro.__version__)'");

    final String text;
    /// A line for the shell that prints the version, and fails if the program is not installed.
    final String versionLine;

    CommandPeer(String text, String versionLine) {
        this.text = text;
        this.versionLine = versionLine;
    }
}
