package moldau.client.admin;

import java.util.Collection;
import java.util.Set;

/// Options for [Admin#listTransactions]. A transactional id is listed if it passes all filters.
public class ListTransactionsOptions extends AbstractOptions<ListTransactionsOptions> {
    private Set<TransactionState> states = Set.of();
    private Set<Long> producerIds = Set.of();
    private long durationMs = -1;
    private String pattern;

    public ListTransactionsOptions filterStates(Collection<TransactionState> states) {
        this.states = Set.copyOf(states);
        return this;
    }

    public ListTransactionsOptions filterProducerIds(Collection<Long> producerIdFilters) {
        this.producerIds = Set.copyOf(producerIdFilters);
        return this;
    }

    /// Lists only transactions that have been open for longer than this.
    public ListTransactionsOptions filterOnDuration(long durationMs) {
        this.durationMs = durationMs;
        return this;
    }

    /// Lists only ids that completely match this regular expression, in RE2 syntax.
    public ListTransactionsOptions filterOnTransactionalIdPattern(String pattern) {
        this.pattern = pattern;
        return this;
    }

    public Set<TransactionState> filteredStates() {
        return states;
    }

    public Set<Long> filteredProducerIds() {
        return producerIds;
    }

    public long filteredDuration() {
        return durationMs;
    }

    public String filteredTransactionalIdPattern() {
        return pattern;
    }
}
