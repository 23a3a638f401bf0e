package moldau.broker.access;

import java.util.function.UnaryOperator;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The result of authorizing a request: all of it, a part, or nothing may be handled.
///
/// @param question the authorized part of the request, or null if there is none
/// @param completed turns the handler's response into the final one; null if no change is needed
/// @param refusal the response if nothing is authorized, otherwise null
public record Screened(Request question, UnaryOperator<Response> completed, Response refusal) {
    static Screened all(Request question) {
        return new Screened(question, null, null);
    }

    static Screened refused(Response refusal) {
        return new Screened(null, null, refusal);
    }

    /// @param type the class of the handler's response
    static <A extends Response> Screened part(Request question, Class<A> type, UnaryOperator<A> completed) {
        return new Screened(question, answer -> completed.apply(type.cast(answer)), null);
    }
}
