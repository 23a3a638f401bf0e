package moldau.streams.kstream;

/// When windowed aggregates are given on.
public interface EmitStrategy {
    enum StrategyType {
        /// With every change.
        ON_WINDOW_UPDATE,
        /// Once, when no more record can change them.
        ON_WINDOW_CLOSE;

        public static EmitStrategy forType(StrategyType type) {
            return () -> type;
        }
    }

    StrategyType type();

    static EmitStrategy onWindowClose() {
        return () -> StrategyType.ON_WINDOW_CLOSE;
    }

    static EmitStrategy onWindowUpdate() {
        return () -> StrategyType.ON_WINDOW_UPDATE;
    }
}
