package moldau.records.json;

import java.math.BigDecimal;

/// The `-0.0` of floating-point numbers, for which `BigDecimal` has no sign. It counts as zero, but is printed and
/// converted with its sign, so that a record that is read and written again has the same bytes.
final class NegativeZero extends BigDecimal {
    private static final long serialVersionUID = 1;

    NegativeZero(BigDecimal zero) {
        super(zero.unscaledValue(), zero.scale());
    }

    @Override
    public double doubleValue() {
        return -0.0;
    }

    @Override
    public float floatValue() {
        return -0.0f;
    }

    @Override
    public String toString() {
        return "-" + BigDecimal.valueOf(0, scale());
    }

    @Override
    public String toPlainString() {
        return "-" + BigDecimal.valueOf(0, scale()).toPlainString();
    }
}
