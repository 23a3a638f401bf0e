package moldau.client.engine.admin;

/// A change of one setting.
public record ConfigOp(String key, byte op, String value) {
    public static final byte SET = 0;
    public static final byte DELETE = 1;
    public static final byte APPEND = 2;
    public static final byte SUBTRACT = 3;
}
