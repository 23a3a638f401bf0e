package moldau.http;

import java.util.function.BiConsumer;
import moldau.base.audit.Audit;
import moldau.base.os.JobGuard;
import moldau.base.os.JvmMemory;
import org.slf4j.LoggerFactory;

/// What a node gives all its HTTP services: one share of its heap, the place to report their bugs, and its audit log.
///
/// @param bugs is given what has failed, such as a request, and why
/// @param service what the audit log calls the listener that has this context
public record ServiceContext(ServiceMemory memory, BiConsumer<String, Throwable> bugs, Audit audit, String service,
        ReverseProxies proxies) {
    /// Without an audit log.
    public ServiceContext(ServiceMemory memory, BiConsumer<String, Throwable> bugs) {
        this(memory, bugs, Audit.OFF, "", ReverseProxies.NONE);
    }

    /// Returns a copy with another service name for the audit log.
    public ServiceContext named(String other) {
        return new ServiceContext(memory, bugs, audit, other, proxies);
    }

    /// For a listener in a process without a node, whose bugs are only logged.
    public static ServiceContext standalone() {
        return new ServiceContext(new ServiceMemory(JvmMemory.budget().serviceBytes()),
                (subject, bug) -> LoggerFactory.getLogger(ServiceContext.class).error("{} failed", subject, bug));
    }

    /// Returns a guard that reports the bugs of a service's background job.
    public JobGuard guard(String name) {
        return new JobGuard(name, bug -> bugs.accept(name, bug));
    }
}
