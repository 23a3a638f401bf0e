package moldau.base.backport;

import java.util.NoSuchElementException;

/// Stands in for `ScopedValue`, with a thread-local variable.
public final class ScopedLocal<T> {
    private final ThreadLocal<Binding<T>> bound = new ThreadLocal<>();

    private ScopedLocal() {}

    public static <T> ScopedLocal<T> newInstance() {
        return new ScopedLocal<>();
    }

    public static <T> Binding<T> where(ScopedLocal<T> key, T value) {
        return new Binding<>(key, value);
    }

    public boolean isBound() {
        return bound.get() != null;
    }

    public T get() {
        Binding<T> binding = bound.get();
        if (binding == null) throw new NoSuchElementException("The value is not bound in this thread");
        return binding.value;
    }

    /// Stands in for `ScopedValue.CallableOp`.
    public interface Operation<R, X extends Throwable> {
        R call() throws X;
    }

    /// Stands in for `ScopedValue.Carrier`.
    public static final class Binding<T> {
        private final ScopedLocal<T> key;
        private final T value;

        private Binding(ScopedLocal<T> key, T value) {
            this.key = key;
            this.value = value;
        }

        public <R, X extends Throwable> R call(Operation<R, X> operation) throws X {
            Binding<T> outer = key.bound.get();
            key.bound.set(this);
            try {
                return operation.call();
            } finally {
                key.bound.set(outer);
            }
        }

        public void run(Runnable work) {
            call(() -> {
                work.run();
                return null;
            });
        }
    }
}
