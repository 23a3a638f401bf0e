package moldau.trials.simulation;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;

/// Changes the requests of one connection on their way out, frame by frame.
final class FrameRewriter implements UnaryOperator<ByteBuffer> {
    private final UnaryOperator<byte[]> change;
    /// The beginning of a frame whose rest has not been sent yet.
    private ByteBuffer pending = ByteBuffer.allocate(0);

    /// @param change is given each frame without its size
    FrameRewriter(UnaryOperator<byte[]> change) {
        this.change = change;
    }

    /// @return the frames that these bytes complete
    @Override
    public ByteBuffer apply(ByteBuffer sent) {
        pending = ByteBuffer.allocate(pending.remaining() + sent.remaining()).put(pending).put(sent).flip();
        var out = new ByteArrayOutputStream();
        while (pending.remaining() >= Integer.BYTES
                && pending.remaining() - Integer.BYTES >= pending.getInt(pending.position())) {
            var frame = new byte[pending.getInt()];
            pending.get(frame);
            byte[] changed = change.apply(frame);
            out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(changed.length).array());
            out.writeBytes(changed);
        }
        return ByteBuffer.wrap(out.toByteArray());
    }
}
