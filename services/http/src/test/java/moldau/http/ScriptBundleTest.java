package moldau.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScriptBundleTest {
    @Test
    void eachModuleIsOneFunctionHoweverOftenItIsImported() {
        String bundle = ScriptBundle.of("page.js", Map.of(
                "page.js", "import { $,\n  h as make } from './dom.js';\nmake(() => import('./tab.js'), '$1');",
                "tab.js", "import './dom.js';\nexport async function show() {}",
                "dom.js", "export const $ = 1;\nexport function h() {}")::get);

        assertEquals("""
                const moduleFunctions = {
                async 'dom.js'() {
                const $ = 1;
                function h() {}
                return { $, h };
                },
                async 'page.js'() {
                const { $,
                  h: make } = await importModule('dom.js');
                make(() => importModule('tab.js'), '$1');
                return {  };
                },
                async 'tab.js'() {
                await importModule('dom.js');
                async function show() {}
                return { show };
                },
                };
                """, bundle.substring(0, bundle.indexOf("const moduleResults")));
        assertTrue(bundle.endsWith("await importModule('page.js');\n"), bundle);
    }

    @Test
    void whatWouldBehaveDifferentlyInABundleIsRefused() {
        for (String source : List.of("export let count = 0;", "export default 1;", "import * as all from './b.js';",
                "load(import(name));", "new URL('x', import.meta.url);", "import './missing.js';",
                "import './b.js';")) {
            Map<String, String> sources = Map.of("a.js", source, "b.js", "import './a.js';");

            assertThrows(IllegalStateException.class, () -> ScriptBundle.of("a.js", sources::get), source);
        }
    }
}
