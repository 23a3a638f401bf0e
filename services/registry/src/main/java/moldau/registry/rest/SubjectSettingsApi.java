package moldau.registry.rest;

import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SubjectNames;
import moldau.registry.rule.CompatibilityLevel;
import moldau.registry.rule.Deletions;
import moldau.registry.rule.RegistryMode;
import moldau.registry.rule.SubjectSettings;

/// Of Confluent's API: `/config`, `/mode` and `/contexts`.
final class SubjectSettingsApi {
    private static final String MODE = "mode";

    private SubjectSettingsApi() {}

    static void answerOn(RestRoutes routes) {
        for (String scope : List.of("", "/*")) {
            routes.on("GET config" + scope, SubjectSettingsApi::config)
                    .on("PUT config" + scope, SubjectSettingsApi::configure)
                    .on("DELETE config" + scope, SubjectSettingsApi::unconfigure)
                    .on("GET mode" + scope, SubjectSettingsApi::mode)
                    .on("PUT mode" + scope, SubjectSettingsApi::setMode)
                    .on("DELETE mode" + scope, SubjectSettingsApi::unsetMode);
        }
        routes.on("GET contexts", call -> call.page(call.subjects().contexts().stream()
                        .filter(each -> each.startsWith(call.query("contextPrefix", "")))))
                .on("DELETE contexts/*", SubjectSettingsApi::deleteContext);
    }

    private static String scope(RestCall call) {
        return call.qualified(call.path.size() > 1 ? call.path.get(1) : SubjectNames.ALL);
    }

    private static String managed(RestCall call) {
        call.rights.checkManage(scope(call));
        return scope(call);
    }

    /// Whether the request wants the effective value, including inherited ones, and not only the scope's own.
    private static boolean inherits(RestCall call) {
        if (call.path.size() == 1) return true;
        call.rights.checkRead(call.subjects(), scope(call));
        return call.flag("defaultToGlobal");
    }

    private static Object config(RestCall call) {
        if (inherits(call) || call.subjects().config(scope(call)) != null) {
            return SubjectSettings.config(call.subjects(), scope(call)).all();
        }
        throw new RegistryError(RegistryError.NO_CONFIG, "'" + scope(call) + "' has no subject-level config");
    }

    private static Object configure(RestCall call) {
        JsonFields wanted = call.body();
        String scope = scope(call);
        // Some serializers set the compatibility level with their first schema. If it stays the same, permission to
        // register is enough.
        boolean isAsItIs = wanted.all().keySet().equals(Set.of(SubjectSettings.WANTED_LEVEL))
                && CompatibilityLevel.named(wanted.text(SubjectSettings.WANTED_LEVEL))
                        == SubjectSettings.level(call.subjects(), scope);
        if (!isAsItIs || !call.rights.mayRegister(scope)) call.rights.checkManage(scope);
        // An alias can point to any subject, so it needs permission for all.
        if (wanted.has("alias")) call.rights.checkManage(SubjectNames.ALL);
        return call.change(now -> SubjectSettings.configure(now, scope, wanted));
    }

    private static Object unconfigure(RestCall call) {
        String scope = managed(call);
        return call.change(now -> SubjectSettings.unconfigure(now, scope));
    }

    private static Object mode(RestCall call) {
        if (inherits(call) || call.subjects().mode(scope(call)) != null) {
            return Map.of(MODE, SubjectSettings.mode(call.subjects(), scope(call)));
        }
        throw new RegistryError(RegistryError.NO_MODE, "'" + scope(call) + "' has no subject-level mode");
    }

    private static Object setMode(RestCall call) {
        String scope = managed(call);
        RegistryMode mode = RegistryMode.named(call.body().text(MODE, ""));
        return Map.of(MODE, call.change(now -> SubjectSettings.setMode(now, scope, mode, call.flag("force"))));
    }

    private static Object unsetMode(RestCall call) {
        String scope = managed(call);
        return Map.of(MODE, call.change(now -> SubjectSettings.unsetMode(now, scope, call.flag("recursive"))));
    }

    private static Object deleteContext(RestCall call) {
        call.rights.checkManage(SubjectNames.ALL);
        call.change(now -> Deletions.context(now, RestCall.contextNamed(call.path.get(1))));
        return new RestResponse(204, RestResponse.CONFLUENT, Map.of(), "");
    }
}
