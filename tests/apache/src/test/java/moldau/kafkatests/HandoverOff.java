package moldau.kafkatests;

import java.lang.reflect.Field;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Two tests expect that a closed instance keeps its tasks until its session ends. Ours hands them over by default
/// (docs/reference/differences.md), so these tests get the setting with which users turn that off.
public final class HandoverOff implements BeforeTestExecutionCallback {
    private static final Set<String> TESTS = Set.of(
            "QueryableStateIntegrationTest#shouldBeAbleToQueryDuringRebalance",
            "QueryableStateIntegrationTest#shouldBeAbleQueryStandbyStateDuringRebalance");

    @Override
    public void beforeTestExecution(ExtensionContext test) throws ReflectiveOperationException {
        Class<?> type = test.getRequiredTestClass();
        if (!TESTS.contains(type.getSimpleName() + "#" + test.getRequiredTestMethod().getName())) return;
        Field settings = type.getDeclaredField("streamsConfiguration");
        settings.setAccessible(true);
        ((Properties) settings.get(test.getRequiredTestInstance())).put("moldau.handover.timeout.ms", "0");
    }
}
