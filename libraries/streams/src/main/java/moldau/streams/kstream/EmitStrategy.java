package moldau.streams.kstream;

/// When the results of a windowed aggregation are emitted.
public interface EmitStrategy {
    enum StrategyType {
        /// A result is emitted at every update.
        ON_WINDOW_UPDATE,
        /// A result is emitted once, when its window closes.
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
