package moldau.trials.simulation;

import java.util.Arrays;
import java.util.List;
import moldau.base.sim.Chance;

/// Has the producer and the consumers of a run send a few bytes too many with each request, as librdkafka does with
/// some. Brokers must ignore them, or these clients never write and read their last records (I71).
final class RequestPadding implements FocusScenario {
    private static final int BYTES_MAX = 8;

    private final Stage stage;
    private final List<Resident> residents;
    private final Chance chance;

    RequestPadding(Stage stage, List<Resident> residents) {
        this.stage = stage;
        this.residents = residents;
        this.chance = new Chance(stage.plan().seed(), "padding", 0);
    }

    @Override
    public void start() {
        for (Resident each : residents) {
            if (!(each instanceof Machine)) each.host().rewriteSent(() -> new FrameRewriter(this::padded));
        }
    }

    private byte[] padded(byte[] frame) {
        byte[] padded = Arrays.copyOf(frame, frame.length + 1 + chance.below(BYTES_MAX));
        for (int at = frame.length; at < padded.length; at++) padded[at] = (byte) chance.bits();
        stage.reached().saw("a request was padded");
        return padded;
    }
}
