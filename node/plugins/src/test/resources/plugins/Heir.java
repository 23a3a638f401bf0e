package acme.heir;

import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/// Stands on one of Apache's insides, as many builders do.
public final class Heir extends DefaultKafkaPrincipalBuilder {
    public Heir() {
        super(null, null);
    }

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        return deserialize(serialize(new KafkaPrincipal("User", "heir-of-" + super.build(context).getName())));
    }
}
