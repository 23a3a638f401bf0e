package moldau.broker.access;

import java.util.function.UnaryOperator;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// What is left of a question after its asker's rights were looked at: all of it, a part, or nothing.
///
/// @param question what may be asked; null if nothing
/// @param completed makes the whole answer of the handler's; null if that is the answer
/// @param refusal the answer when nothing may be asked; else null
public record Screened(Request question, UnaryOperator<Response> completed, Response refusal) {
    static Screened all(Request question) {
        return new Screened(question, null, null);
    }

    static Screened refused(Response refusal) {
        return new Screened(null, null, refusal);
    }

    /// @param type of the handler's answer
    static <A extends Response> Screened part(Request question, Class<A> type, UnaryOperator<A> completed) {
        return new Screened(question, answer -> completed.apply(type.cast(answer)), null);
    }
}
