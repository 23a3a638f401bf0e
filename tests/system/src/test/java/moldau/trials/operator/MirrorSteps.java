package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.sim.SimHost;
import moldau.status.MirrorStatus;
import moldau.trials.operator.Workplace.Said;
import moldau.wire.Errors;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.TopicMirror;

/// The operator creates, verifies, promotes, fails over and deletes mirrors.
final class MirrorSteps {
    private static final List<String> NAMES = List.of("first", "second");

    private final Workplace at;
    private final EverydaySteps everyday;

    MirrorSteps(Workplace at, EverydaySteps everyday) {
        this.at = at;
        this.everyday = everyday;
    }

    void create() {
        OperatedSite to = at.mirrors.isEmpty() ? at.oneOf(at.sites) : at.mirrors.getFirst().to;
        if (at.mirrors.isEmpty() && at.otherThan(to).model.topics.isEmpty()) to = at.otherThan(to);
        boolean hasOwn = to.model.writable().stream().anyMatch(each -> Workplace.TOPICS.containsKey(each.name));
        MirrorModel mirror = plan(to, hasOwn && !at.oneIn(3));
        if (mirror != null) create(mirror);
    }

    /// @return null if every topic has a mirror already
    private MirrorModel plan(OperatedSite to, boolean isFailback) {
        List<String> free = Workplace.TOPICS.keySet().stream()
                .filter(topic -> at.mirrors.stream().noneMatch(each -> each.selected.contains(topic))).toList();
        List<String> names =
                NAMES.stream().filter(name -> at.mirrors.stream().noneMatch(each -> each.name.equals(name))).toList();
        if (free.isEmpty() || names.isEmpty()) return null;
        List<String> copies = Stream.of("groups", "acls", "quotas").filter(_ -> !at.oneIn(5)).toList();
        return new MirrorModel(
                at.oneOf(names), at.otherThan(to), to, at.oneIn(2) ? free : at.someOf(free), copies, isFailback);
    }

    private void create(MirrorModel mirror) {
        List<String> words = creation(mirror, OperatedSite.OPEN_PORT);
        dryRun(mirror.to, words);
        assertTrue(at.underLoad((site, topic) -> site == mirror.from || !mirror.selected.contains(topic), 1,
                () -> at.run(mirror.to, words)).succeeded(), "the mirror was not created");
        begun(mirror);
    }

    /// Deletes a promoted mirror of the same name first.
    private List<String> creation(MirrorModel mirror, int port) {
        if (mirror.to.model.mirrors.containsKey(mirror.name)) deletePromoted(mirror.to, mirror.name);
        var words = new ArrayList<>(List.of("mirror", "create", mirror.name, "--from", mirror.from.at(port),
                "--topics", String.join("|", mirror.selected), "--copy", mirror.copyOption()));
        if (mirror.isFailback) words.add("--failback");
        return words;
    }

    private void begun(MirrorModel mirror) {
        mirror.to.model.mirrors.put(mirror.name, false);
        at.begun(mirror);
    }

    /// A user who lacks a permission at the source may be refused at any point. If `verify` or `promote` succeeds all
    /// the same, the copy must be as whole as an administrator's.
    void moveAsLimitedUser() {
        OperatedSite to = at.mirrors.isEmpty() ? at.oneOf(at.sites) : at.mirrors.getFirst().to;
        MirrorModel mirror = plan(to, false);
        if (mirror == null) return;
        List<String> words = creation(mirror, OperatedSite.LOGIN_PORT);
        words.addAll(List.of("--command-config", loginFile("limited")));
        if (!at.run(to, words).succeeded()) return;
        begun(mirror);
        mirror.follow();
        at.universe.run(4_000 * Workplace.MILLI);
        Said verified = at.run(to, List.of("mirror", "verify", mirror.name, "--command-config", loginFile("limited")));
        if (verified.succeeded()) {
            assertTrue(mirror.isComplete(), "verify has passed an incomplete mirror");
            assertEquals(List.of(), at.differences(), "verify has passed the mirror of a limited user");
        }
        Said said = at.run(to, List.of("mirror", "promote", mirror.name, "--still", "500ms", "--timeout", "6s",
                "--source-config", loginFile("limited"), "--leave-source-open"));
        at.saw(said.succeeded() ? "a limited user promoted" : "a limited user could not promote");
        if (isPromoted(mirror)) {
            assertTrue(mirror.isComplete(), "an incomplete mirror was promoted");
            release(mirror);
        } else {
            at.must(to, "mirror", "alter", mirror.name, "--from", mirror.from.at(OperatedSite.OPEN_PORT),
                    "--command-config", file("anonymous", List.of()));
        }
    }

    private String loginFile(String user) {
        return file(user, OperatedSite.login(user).entrySet().stream().map(Object::toString).toList());
    }

    private String file(String name, List<String> lines) {
        try {
            return Files.write(at.files.resolve(name + ".properties"), lines).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Promotes or fails over, tries the applications, and tidies up completely or not. The real move follows.
    void rehearse() {
        MirrorModel mirror = plan(at.mirrors.isEmpty() ? at.sites.getLast() : at.mirrors.getFirst().to, false);
        if (mirror == null) return;
        create(mirror);
        at.settle();
        List<TopicModel> copies = mirror.topics();
        if (at.oneIn(2)) promote(mirror);
        else failOver(mirror);
        at.settle();
        if (at.mirrors.contains(mirror)) return;
        everyday.write();
        deletePromoted(mirror.to, mirror.name);
        boolean isThorough = at.oneIn(2);
        for (TopicModel each : copies) if (isThorough || at.oneIn(2)) everyday.deleteTopic(mirror.to, each.name);
        at.settle();
        create(new MirrorModel(mirror.name, mirror.from, mirror.to, mirror.selected, List.of("groups", "acls"), false));
        at.saw("a move was rehearsed");
    }

    void verify() {
        if (at.mirrors.isEmpty()) return;
        MirrorModel mirror = at.oneOf(at.mirrors);
        awaitRound();
        Said said = at.run(mirror.to, List.of("mirror", "verify", mirror.name));
        assertTrue(mirror.isComplete() || !said.succeeded(), "verify has passed an incomplete mirror");
        assertTrue(said.succeeded() || !mirror.isFlawless(), "verify has failed without a reason");
        at.saw(said.succeeded() ? "verify passed" : "verify failed");
    }

    /// What brokers say of a mirror is as old as their last look at the source.
    private void awaitRound() {
        at.universe.run(19_000 * Workplace.MILLI);
    }

    void promote() {
        if (!at.mirrors.isEmpty()) promote(at.oneOf(at.mirrors));
    }

    private void promote(MirrorModel mirror) {
        boolean isFlawless = mirror.isFlawless();
        boolean accepts = !isFlawless && at.oneIn(3);
        var words = new ArrayList<>(
                List.of("mirror", "promote", mirror.name, "--still", "500ms", "--timeout", isFlawless ? "60s" : "6s"));
        if (accepts) words.add("--accept-left-out");
        boolean fences = isFlawless && !at.tools.isEmpty();
        words.add(fences ? "--fence-source" : "--leave-source-open");
        dryRun(mirror.to, words);
        Said said = at.underLoad((site, topic) -> site == mirror.to || !mirror.selected.contains(topic), 1,
                () -> at.run(mirror.to, words));
        assertTrue(said.succeeded() || !isFlawless, "the promotion has failed without a reason");
        boolean isPromoted = isPromoted(mirror);
        assertTrue(isPromoted || !said.succeeded(), "the command has succeeded, and the mirror is not promoted");
        at.saw(isPromoted ? "a mirror was promoted" : "a promotion was refused");
        if (!isPromoted) return;
        assertTrue(mirror.isComplete() || accepts, "an incomplete mirror was promoted");
        if (fences) liftFence(mirror);
        release(mirror);
    }

    /// The fence outlasts the declarative tools, and a person lifts it. The producers of later steps rely on that.
    private void liftFence(MirrorModel mirror) {
        at.tools.forEach(DeclarativeTool::enforceNow);
        at.universe.run(100 * Workplace.MILLI);
        for (TopicModel each : mirror.topics()) {
            assertEquals(Errors.POLICY_VIOLATION, ProducerLoad.tryOnce(mirror.from, each.name), "the fence is gone");
            at.must(mirror.from, "topic", "alter", each.name, "--unset", TopicMirror.MOVED_TO);
        }
    }

    /// A promotion whose command has run out of time may still end.
    private boolean isPromoted(MirrorModel mirror) {
        at.universe.run(100 * Workplace.MILLI);
        MirrorPhase phase = MirrorDefinition.all(MirrorStatus.settings(mirror.to.admin)).get(mirror.name).phase();
        return phase.isOver();
    }

    private void release(MirrorModel mirror) {
        for (TopicModel each : mirror.topics()) {
            each.release();
            if (!at.oneIn(3)) at.load.move(each.source, mirror.to, each);
        }
        mirror.to.model.mirrors.put(mirror.name, true);
        at.mirrors.remove(mirror);
    }

    void failOver() {
        if (!at.mirrors.isEmpty()) failOver(at.oneOf(at.mirrors));
    }

    /// The source goes on taking records, so the copy may end anywhere after what it had.
    private void failOver(MirrorModel mirror) {
        dryRun(mirror.to, List.of("mirror", "failover", mirror.name));
        if (at.oneIn(2)) {
            at.story.add("the clusters cannot reach each other");
            for (SimHost one : mirror.from.hosts()) {
                for (SimHost other : mirror.to.hosts()) at.universe.fabric().cutBothWays(one, other);
            }
        }
        at.underLoad((_, _) -> true, at.oneIn(2) ? 1 : 200,
                () -> at.must(mirror.to, "mirror", "failover", mirror.name, "--yes"));
        at.universe.fabric().healAll();
        for (TopicModel each : mirror.topics()) {
            if (!mirror.follows(each.name)) continue;
            TopicModel seen = SiteReader.topic(mirror.to.admin, mirror.to.admin.topics().find(each.name));
            for (int i = 0; i < each.partitions.size(); i++) {
                TopicModel.Part copied = seen.partitions.get(i);
                TopicModel.Part part = each.partitions.get(i);
                assertTrue(copied.beginsWith(part) && each.source.partitions.get(i).beginsWith(copied),
                        each.name + "-" + i + " is not the beginning of the source's: " + copied.records);
                copied.records.stream().skip(part.records.size()).forEach(part::insert);
            }
        }
        release(mirror);
        everyday.write();
        at.saw("a mirror was failed over");
    }

    void delete() {
        OperatedSite site = at.oneOf(at.sites);
        if (site.model.mirrors.isEmpty()) return;
        String name = at.oneOf(List.copyOf(site.model.mirrors.keySet()));
        if (site.model.mirrors.get(name)) {
            deletePromoted(site, name);
            return;
        }
        MirrorModel mirror = at.mirrors.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow();
        if (!mirror.topics().isEmpty()) {
            assertFalse(at.run(site, List.of("mirror", "delete", name)).succeeded(), "read-only topics were left");
        }
        dryRun(site, List.of("mirror", "delete", name, "--with-topics"));
        at.underLoad((_, topic) -> !mirror.selected.contains(topic), 1,
                () -> at.must(site, "mirror", "delete", name, "--with-topics", "--yes"));
        mirror.topics().forEach(each -> site.model.delete(each.name));
        site.model.mirrors.remove(name);
        at.mirrors.remove(mirror);
        at.saw("a mirror was deleted with its topics");
    }

    private void dryRun(OperatedSite site, List<String> words) {
        if (!at.oneIn(3)) return;
        at.run(site, Stream.concat(words.stream(), Stream.of("--dry-run")).toList());
        assertEquals(List.of(), at.differences(), "the dry run has changed something");
    }

    private void deletePromoted(OperatedSite site, String name) {
        at.must(site, "mirror", "delete", name);
        site.model.mirrors.remove(name);
        at.universe.run(100 * Workplace.MILLI);
    }
}
