package moldau.broker.access;

import java.util.LinkedHashSet;
import java.util.Set;
import moldau.base.settings.Settings;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.plugin.PluginAuthorizer;
import moldau.broker.plugin.RequestAuthorizer;
import moldau.state.access.AclSubject;
import moldau.state.access.Authorizer;
import moldau.state.access.Verdict;
import moldau.state.cluster.ClusterImage;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;

/// A node's authorization settings: the super users, and whether a resource without ACLs is open to everyone.
///
/// @param plugin an authorizer plug-in that replaces the built-in one, or null
/// @param autoCreates `auto.create.topics.enable`
public record Policy(Set<String> superUsers, boolean isOpen, PluginAuthorizer plugin, boolean autoCreates) {
    /// @return null without an authorizer: then everybody may do everything
    public static Policy of(Settings settings, PluginAuthorizer plugin) {
        boolean autoCreates = settings.get(BrokerSettings.AUTO_CREATE_TOPICS_ENABLE);
        if (plugin != null) return new Policy(Set.of(), false, plugin, autoCreates);
        if (settings.get(AccessSettings.AUTHORIZER_CLASS_NAME).isEmpty()) return null;
        var superUsers = new LinkedHashSet<>(AccessSettings.superUsers(settings));
        return new Policy(superUsers, AccessSettings.isOpenWithoutAcl(settings), null, autoCreates);
    }

    /// Decides by the ACLs in the metadata.
    private record ByRules(Authorizer rules, AclSubject subject) implements RequestAuthorizer {
        @Override
        public boolean allows(AclOperation operation, ResourceType type, String name, boolean isNamed) {
            return rules.allows(subject, operation, type, name);
        }

        @Override
        public boolean allowsAny(AclOperation operation, ResourceType type) {
            return rules.allowsAny(subject, operation, type);
        }
    }

    /// Returns the rule that decides, or null if a plug-in does.
    Verdict verdict(ClusterImage image, AclSubject subject, Decisions.Asked asked) {
        if (plugin != null) return null;
        var rules = new Authorizer(image.acls(), superUsers, isOpen);
        Verdict own = rules.decide(subject, asked.operation(), asked.type(), asked.name());
        String source = judge(image, subject).deniedSource(asked.operation(), asked.type(), asked.name());
        if (!own.isAllowed() || source == null) return own;
        return rules.decide(subject, asked.operation(), asked.type(), source);
    }

    /// Returns the judge that decides by the ACLs of this image.
    DeadLetterAuthorizer judge(ClusterImage image, AclSubject subject) {
        return new DeadLetterAuthorizer(new ByRules(new Authorizer(image.acls(), superUsers, isOpen), subject), image);
    }
}
