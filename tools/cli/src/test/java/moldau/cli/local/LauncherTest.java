package moldau.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import org.junit.jupiter.api.Test;

class LauncherTest {
    /// A process as the JDK shows it to a user whose signals it does not take.
    private static ProcessHandle untouchable(boolean isAlive) {
        return (ProcessHandle) Proxy.newProxyInstance(LauncherTest.class.getClassLoader(),
                new Class<?>[] {ProcessHandle.class}, (_, method, _) -> switch (method.getName()) {
                    case "isAlive" -> isAlive;
                    case "pid" -> 4711L;
                    case "info" -> ProcessHandle.current().info();
                    default -> false;
                });
    }

    @Test
    void whoMayNotStopANodeIsToldAtOnce() {
        Failure failure = assertThrows(Failure.class, () -> Launcher.stop(untouchable(true)));

        assertEquals(Exit.DENIED, failure.exit());
        assertTrue(failure.text().contains("process 4711"), failure.text());
        assertThrows(Failure.class, () -> Launcher.kill(untouchable(true)));
        // One that has just ended takes no signal either, and that is no failure.
        Launcher.stop(untouchable(false));
    }
}
