package moldau.streams.engine.dsl;

import java.util.List;
import java.util.Objects;
import moldau.streams.KeyValue;
import moldau.streams.kstream.ForeachAction;
import moldau.streams.kstream.KeyValueMapper;
import moldau.streams.kstream.Predicate;
import moldau.streams.kstream.ValueMapperWithKey;
import moldau.streams.processor.api.ProcessorSupplier;

/// The operations on streams that look at one record at a time.
final class Stateless {
    private Stateless() {
    }

    static <K, V> ProcessorSupplier<K, V, K, V> filter(Predicate<? super K, ? super V> predicate) {
        return StatelessProcessor.of((record, next) -> {
            if (predicate.test(record.key(), record.value())) {
                next.forward(record);
            }
        });
    }

    static <K, V, KOut> ProcessorSupplier<K, V, KOut, V> selectKey(
            KeyValueMapper<? super K, ? super V, ? extends KOut> mapper) {
        return StatelessProcessor.of((record, next) ->
                next.forward(record.withKey(mapper.apply(record.key(), record.value()))));
    }

    static <K, V, KOut, VOut> ProcessorSupplier<K, V, KOut, VOut> map(
            KeyValueMapper<? super K, ? super V,
                    ? extends KeyValue<? extends KOut, ? extends VOut>> mapper) {
        return StatelessProcessor.of((record, next) -> {
            KeyValue<? extends KOut, ? extends VOut> made =
                    mapper.apply(record.key(), record.value());
            Objects.requireNonNull(made,
                    "The function of map() returned null. To drop records, filter them or use flatMap().");
            next.forward(record.withKey(made.key).withValue(made.value));
        });
    }

    static <K, V, KOut, VOut> ProcessorSupplier<K, V, KOut, VOut> flatMap(
            KeyValueMapper<? super K, ? super V,
                    ? extends Iterable<? extends KeyValue<? extends KOut, ? extends VOut>>> mapper
    ) {
        return StatelessProcessor.of((record, next) -> {
            var all = Objects.requireNonNull(mapper.apply(record.key(), record.value()),
                    "The function of flatMap() returned null. To emit no records, return an empty list.");
            for (KeyValue<? extends KOut, ? extends VOut> each : all) {
                next.forward(record.withKey(each.key).withValue(each.value));
            }
        });
    }

    static <K, V, VOut> ProcessorSupplier<K, V, K, VOut> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VOut> mapper) {
        return StatelessProcessor.of((record, next) ->
                next.forward(record.withValue(mapper.apply(record.key(), record.value()))));
    }

    static <K, V, VOut> ProcessorSupplier<K, V, K, VOut> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VOut>> mapper) {
        return StatelessProcessor.of((record, next) -> {
            for (VOut value : mapper.apply(record.key(), record.value())) {
                next.forward(record.withValue(value));
            }
        });
    }

    static <K, V> ProcessorSupplier<K, V, K, V> peek(
            ForeachAction<? super K, ? super V> action) {
        return StatelessProcessor.of((record, next) -> {
            action.apply(record.key(), record.value());
            next.forward(record);
        });
    }

    static <K, V> ProcessorSupplier<K, V, Void, Void> foreach(
            ForeachAction<? super K, ? super V> action) {
        return StatelessProcessor.of((record, _) -> action.apply(record.key(), record.value()));
    }

    static <K, V> ProcessorSupplier<K, V, K, V> pass() {
        return StatelessProcessor.of((record, next) -> next.forward(record));
    }

    /// Forwards each record to the child of the first predicate that holds.
    ///
    /// @param children one for each predicate, and maybe one more for the rest
    static <K, V> ProcessorSupplier<K, V, K, V> branch(
            List<Predicate<? super K, ? super V>> predicates, List<String> children) {
        return StatelessProcessor.of((record, next) -> {
            int i = 0;
            while (i < predicates.size()
                    && !predicates.get(i).test(record.key(), record.value())) {
                i++;
            }
            if (i < children.size()) {
                next.forward(record, children.get(i));
            }
        });
    }
}
