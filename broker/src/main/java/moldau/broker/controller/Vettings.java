package moldau.broker.controller;

import moldau.broker.connection.Asker;
import moldau.broker.quota.ClientQuotas;
import moldau.broker.quota.MutationBill;
import moldau.state.cluster.Problem;
import moldau.state.cluster.Vetting;
import moldau.wire.message.Api;

/// What a node has to say to the changes that its controller is asked for.
public record Vettings(ClientQuotas quotas) {
    /// Of one question.
    record OfQuestion(MutationBill bill) implements Vetting {
        @Override
        public Problem partitions(int count) {
            return bill.pay(count);
        }
    }

    OfQuestion of(Asker asker, Api api, int version) {
        return new OfQuestion(quotas.mutations(asker, api, version));
    }
}
