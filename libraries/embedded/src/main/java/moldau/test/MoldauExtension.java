package moldau.test;

import java.util.Objects;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// A JUnit extension that passes a node to tests as a parameter of type [Moldau], and closes it afterwards.
///
/// ```java
///   @ExtendWith(MoldauExtension.class)
///   class OrdersTest {
///       @Test
///       void ships(Moldau node) { ... }
///   }
/// ```
///
/// Each test gets its own node, which its `@BeforeEach` and `@AfterEach` methods get too. If a `@BeforeAll` method or
/// the constructor takes a node, the whole class shares it.
public final class MoldauExtension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
    private final ExtensionContext.Namespace namespace = ExtensionContext.Namespace.create(this);
    private final Moldau.Builder builder;

    /// Creates the extension for `@ExtendWith`. It starts nodes as [Moldau#start] does.
    public MoldauExtension() {
        this(Moldau.builder());
    }

    /// Creates the extension for a static field with `@RegisterExtension`. It starts nodes with `builder`.
    public MoldauExtension(Moldau.Builder builder) {
        this.builder = Objects.requireNonNull(builder, "builder");
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Moldau.class;
    }

    @Override
    public Moldau resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext.Store store = context.getStore(namespace);
        // Tests that run in parallel may share the context of their class.
        synchronized (context) {
            Moldau node = store.get(Moldau.class, Moldau.class);
            if (node == null) {
                node = builder.start();
                store.put(Moldau.class, node);
            }
            return node;
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        close(context);
    }

    /// Closes only the node that this context started: a JUnit store reads from its parents, but does not remove from
    /// them.
    private void close(ExtensionContext context) {
        Moldau node = context.getStore(namespace).remove(Moldau.class, Moldau.class);
        if (node != null) node.close();
    }
}
