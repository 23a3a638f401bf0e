package moldau.balance;

import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.client.engine.admin.AdminRequest;

/// Takes the requests of a survey to a broker, without blocking.
interface BrokerRoute {
    <V> CompletableFuture<V> ask(Endpoint broker, AdminRequest<V> request);
}
