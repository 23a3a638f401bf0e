package moldau.client.admin;

/// A change of one config.
///
/// @param configEntry its value is not looked at if the config is to be deleted
public record AlterConfigOp(ConfigEntry configEntry, OpType opType) {
    /// What is done with the value.
    public enum OpType {
        SET,
        /// Goes back to the default.
        DELETE,
        /// Adds to a list.
        APPEND,
        /// Takes out of a list.
        SUBTRACT;

        public byte id() {
            return (byte) ordinal();
        }

        /// Null if there is none such.
        public static OpType forId(byte id) {
            return id >= 0 && id < values().length ? values()[id] : null;
        }
    }
}
