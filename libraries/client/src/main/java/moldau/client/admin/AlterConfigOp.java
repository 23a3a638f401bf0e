package moldau.client.admin;

/// A change of one setting.
///
/// @param configEntry the setting; its value is ignored for a deletion
public record AlterConfigOp(ConfigEntry configEntry, OpType opType) {
    /// The kind of change.
    public enum OpType {
        SET,
        /// Restores the default.
        DELETE,
        /// Adds items to a list.
        APPEND,
        /// Removes items from a list.
        SUBTRACT;

        public byte id() {
            return (byte) ordinal();
        }

        /// Returns the type with this id, or null if there is none.
        public static OpType forId(byte id) {
            return id >= 0 && id < values().length ? values()[id] : null;
        }
    }
}
