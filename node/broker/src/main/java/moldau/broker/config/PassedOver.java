package moldau.broker.config;

import moldau.base.Printable;

/// A setting in the metadata log that a node cannot use, and treats as if it were not set.
///
/// @param owner whose setting it is, in words: `topic orders`, `all brokers`
/// @param why the error that the controller gives for such a value
public record PassedOver(String owner, String key, String why) {
    /// For the log and for warnings.
    public String text() {
        return Printable.escape(key) + " of " + owner + " is ignored: " + Printable.escape(why);
    }
}
