package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.connection.BoundListener;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.broker.remote.Peers;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// Changes of the listeners of a broker whose file the controller does not know. The time is virtual.
class BrokerListenersTest {
    private static final long SECOND = 1_000_000_000L;
    private static final LogDir DIR = new LogDir("/data");
    private static final String PROTOCOLS = "listener.security.protocol.map";

    private final Universe universe = new Universe(1, Weather.CALM);
    private final World client = universe.host("client").boot(1);
    private final Link link = new Peers(new Link.Way(client.network(), client.loops().data(0), client.clock(),
            "client", 30_000)).at(new Endpoint("n1", 9092));
    private final Node broker = launch(1, "broker", "IN://n1:9092,OUT://n1:9094");

    BrokerListenersTest() {
        launch(2, "controller", "CONTROLLER://n2:9093");
        assertTrue(universe.runUntil(() -> broker.ready().isDone(), 30 * SECOND));
    }

    @Test
    void aChangeThatTheBrokerWouldIgnoreIsRefused() {
        assertEquals(Errors.INVALID_REQUEST, set("listeners", "OUT://n1:9094"));
        assertEquals(Errors.INVALID_REQUEST, set(PROTOCOLS, "IN:PLAINTEXT,OUT:SSL,CONTROLLER:PLAINTEXT"));
        assertEquals(Map.of(), broker.image().config(ConfigResource.broker(1)).toMap());
    }

    @Test
    void aListenerOfClientsCanBeRemoved() {
        assertEquals(Errors.NONE, set("listeners", "IN://n1:9092"));
        universe.run(SECOND);
        assertEquals(List.of("IN"), broker.listeners().stream().map(BoundListener::name).toList());
    }

    private Node launch(int id, String role, String listeners) {
        var settings = Map.of("node.id", "" + id, "log.dirs", DIR.path(), "process.roles", role, "listeners", listeners,
                PROTOCOLS, "IN:PLAINTEXT,OUT:PLAINTEXT,CONTROLLER:PLAINTEXT", "inter.broker.listener.name", "IN",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "2@n2:9093");
        World world = universe.host("n" + id).boot(1);
        new Format(world, new Format.Wish(new Uuid(1, 1).toString(), id, role.equals("controller"),
                Format.Quorum.None.FIXED, List.of(), true)).run(new Directories(world, List.of(DIR), DIR));
        return Node.launch(world, ((NodeSettings.Read.Good) NodeSettings.read(settings)).node(), "");
    }

    private short set(String key, String value) {
        var resource = new IncrementalAlterConfigsRequest.Resource(
                ConfigResource.BROKER, "1", List.of(new IncrementalAlterConfigsRequest.Config(key, (byte) 0, value)));
        Response response = ask(IncrementalAlterConfigsRequest.DEFAULT.withResources(List.of(resource)));
        return ((IncrementalAlterConfigsResponse) response).responses().getFirst().errorCode();
    }

    private Response ask(Request request) {
        var responses = new ArrayList<Response>();
        client.loops().data(0).post(() -> link.ask(request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                responses.add(response);
            }

            @Override
            public void unanswered(Silence why) {
                throw new AssertionError(why.why());
            }
        }));
        assertTrue(universe.runUntil(() -> !responses.isEmpty(), 30 * SECOND));
        return responses.getFirst();
    }
}
