package moldau.streams.engine.dsl;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.errors.TopologyException;
import moldau.streams.kstream.Consumed;

/// Reads topics as a stream.
///
/// @param pattern null if topics are named
record StreamSource(String name, Set<String> topics, Pattern pattern, Consumed<?, ?> consumed)
        implements GraphStep.Part {

    GraphStep step() {
        return new GraphStep(name, this);
    }

    @Override
    public void write(TopologyDraft blueprint, List<String> parents) {
        blueprint.add(new TopologyNode.Source(name, List.copyOf(topics), pattern, reading(consumed)));
    }

    static TopologyNode.Reading reading(Consumed<?, ?> consumed) {
        return new TopologyNode.Reading(consumed.resetPolicy(), consumed.timestampExtractor(),
                NullableSerdes.deserializer(consumed.keySerde()),
                NullableSerdes.deserializer(consumed.valueSerde()));
    }

    boolean readsTheSameAs(StreamSource other) {
        return pattern == null || other.pattern == null
                ? topics.equals(other.topics) && pattern == other.pattern
                : pattern.pattern().equals(other.pattern.pattern())
                        && pattern.flags() == other.pattern.flags();
    }

    /// Checks that both sources have the same offset reset policy, so that they can be merged.
    void checkMergeable(StreamSource other) {
        if (!Objects.equals(consumed.resetPolicy(), other.consumed.resetPolicy())) {
            throw new TopologyException(name + " and " + other.name + " both read "
                    + (pattern == null ? topics : pattern) + ", but would begin at different offsets. Give them the"
                    + " same AutoOffsetReset.");
        }
    }
}
