package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.HashOrder;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.record.ClientQuotaRecord;
import moldau.wire.record.MetadataRecord;

/// AlterClientQuotas (KIP-546): limits of users, client ids and addresses, or of all there are.
final class QuotaChange {
    private static final String USER = "user";
    private static final String CLIENT = "client-id";
    private static final String IP = "ip";

    private static final String CONNECTION_RATE = "connection_creation_rate";

    /// The largest value of each key; 0 where fractions are allowed and nothing is too large.
    private static final Map<String, Long> MAX = Map.of(
            "producer_byte_rate", Long.MAX_VALUE,
            "consumer_byte_rate", Long.MAX_VALUE,
            "request_percentage", 0L,
            "controller_mutation_rate", 0L,
            CONNECTION_RATE, (long) Integer.MAX_VALUE);

    private final Scene scene;
    private final Vetting vetting;
    private final List<MetadataRecord> records = new ArrayList<>();

    QuotaChange(Scene scene, Vetting vetting) {
        this.scene = scene;
        this.vetting = vetting;
    }

    Decision<MetadataRecord, AlterClientQuotasResponse> decide(AlterClientQuotasRequest request) {
        var counts = new HashMap<List<AlterClientQuotasRequest.Entity>, Integer>();
        for (var entry : request.entries()) counts.merge(entry.entity(), 1, Integer::sum);
        var results = new ArrayList<AlterClientQuotasResponse.Entry>();
        for (var entry : request.entries()) {
            Problem problem = counts.get(entry.entity()) > 1
                    ? invalid("The request names this entity twice. Put all its quotas into one entry.") : alter(entry);
            var entity = new ArrayList<AlterClientQuotasResponse.Entity>();
            for (var part : entry.entity()) {
                entity.add(new AlterClientQuotasResponse.Entity(
                        part.entityType(), part.entityName()));
            }
            entity.sort(HashOrder.by(AlterClientQuotasResponse.Entity::entityType, HashOrder.FEW));
            results.add(new AlterClientQuotasResponse.Entry(
                    problem.code(), problem.message(), entity));
        }
        var response = AlterClientQuotasResponse.DEFAULT.withEntries(results);
        return request.validateOnly() || records.isEmpty()
                ? Decision.answer(response) : Decision.of(records, response);
    }

    private Problem alter(AlterClientQuotasRequest.Entry entry) {
        var parts = new TreeMap<String, QuotaEntity.Name>();
        for (var part : entry.entity()) {
            var name = new QuotaEntity.Name(part.entityName());
            QuotaEntity.Name before = parts.put(part.entityType(), name);
            if (before != null && !before.equals(name)) {
                return invalid("The entity has two names of type " + part.entityType() + ".");
            }
        }
        Problem problem = checkEntity(parts);
        if (!problem.isNone()) return problem;
        var entity = new QuotaEntity(Sorted.of(parts));
        var changes = new ArrayList<MetadataRecord>();
        var keys = new HashSet<String>();
        for (var op : entry.ops()) {
            if (!keys.add(op.key())) return invalid("The request changes " + op.key() + " twice.");
            problem = checkKey(parts, op);
            if (!problem.isNone()) return problem;
            Sorted<String, Double> had = scene.image().quotas().get(entity);
            Double was = had == null ? null : had.get(op.key());
            boolean isNew = op.remove() ? was != null : !Double.valueOf(op.value()).equals(was);
            if (isNew) changes.add(record(entity, op));
        }
        // The quota of a name that has gone can still be taken away.
        QuotaEntity.Name host = parts.get(IP);
        if (host != null && host.text() != null && entry.ops().stream().anyMatch(op -> !op.remove())) {
            problem = vetting.vet(new Vetting.OfHost(host.text()));
            if (!problem.isNone()) return problem;
        }
        records.addAll(changes);
        return Problem.NONE;
    }

    private static ClientQuotaRecord record(
            QuotaEntity entity, AlterClientQuotasRequest.Operation op) {
        return SecurityRecords.record(entity, op.key(), op.remove() ? 0 : op.value())
                .withRemove(op.remove());
    }

    private static Problem checkEntity(Map<String, QuotaEntity.Name> parts) {
        if (parts.isEmpty()) return invalid("A quota needs a user, a client-id or an ip.");
        for (var part : parts.entrySet()) {
            String type = part.getKey();
            String name = part.getValue().text();
            if (!type.equals(USER) && !type.equals(CLIENT) && !type.equals(IP)) {
                return invalid("A quota is for a user, a client-id or an ip, not for a " + type + ".");
            }
            if (name == null) continue;
            if (name.isEmpty()) return invalid("The " + type + " is empty. Give a name, or none for the default.");
            if (type.equals(IP) && !isHost(name)) {
                // Apache Kafka's integration tests match on this text.
                return invalid(name + " is not a valid IP or resolvable host.");
            }
        }
        // Apache Kafka's integration tests match on this text.
        return parts.containsKey(IP) && parts.size() > 1
                ? invalid("Invalid quota entity combination, IP entity shouldnot be combined with"
                        + " User or ClientId")
                : Problem.NONE;
    }

    /// By its form only: nothing here looks names up.
    private static boolean isHost(String name) {
        return name.matches("[A-Za-z0-9._-]{1,253}") || name.matches("[0-9A-Fa-f:.%]{2,64}");
    }

    private static Problem checkKey(
            Map<String, QuotaEntity.Name> parts, AlterClientQuotasRequest.Operation op) {
        if (op.remove()) return Problem.NONE;
        Long max = MAX.get(op.key());
        boolean fits = max != null && op.key().equals(CONNECTION_RATE) == parts.containsKey(IP);
        if (!fits) {
            return invalid("This entity has no quota " + op.key() + ". An ip has " + CONNECTION_RATE + ". Users and"
                    + " clients have producer_byte_rate, consumer_byte_rate, request_percentage and"
                    + " controller_mutation_rate.");
        }
        if (!(op.value() > 0)) return invalid(op.key() + " must be above 0. Delete the quota to lift it.");
        if (max == 0) return Problem.NONE;
        if (Math.rint(op.value()) < 1) return invalid(op.key() + " must be at least 1.");
        if (op.value() > max) {
            return invalid(op.key() + " must be at most " + max + ".");
        }
        return Math.abs(op.value() - Math.rint(op.value())) < 1e-6 ? Problem.NONE
                : invalid(op.key() + " must be a whole number.");
    }

    private static Problem invalid(String why) {
        return new Problem(Errors.INVALID_REQUEST, why);
    }
}
