package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.Normalizer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.SnapshotException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;
import io.kay.migration.Migration;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.transaction.Taken;
import io.kay.transaction.Unique;

/**
 * Follows the step "Replace Claimant" of {@code UPGRADING.md} on two domains that were killed while changes of unique
 * values waited. The zip file also has the program that wrote it.
 */
@Slow
class StoredClaimantsTest {

    private static final String FILE = "claimants-ginkgo.zip";
    private static final Set<String> TYPES = Set.of("KayClaim", "KayClaimSearch");
    private static final Set<String> WAITING = Set.of("Customer.kayClaimChanges", "Customer.kayClaimRetry");
    private static final Set<String> MESSAGES = Set.of("io.kay.unique.Claim.Open", "io.kay.unique.Claim.Take");

    record Held(UUID key, long ticket) {}

    /** Has its value in a field. */
    @ActorType
    public static class Customer {
        @Key private long number;
        @Unique(ignoreCase = true) private String email;

        @Migration(1)
        void keepClaims(Map<String, Held> kayClaims) {}

        @Spawn
        public void register(String email) { this.email = email; }

        public String move(@RequestId String request, String email) {
            this.email = email;
            return email;
        }

        public String email() { return email; }
    }

    /** Has only the digest of its value. */
    @ActorType
    public static class Member {
        @Key private long number;
        @Unique private @Nullable UUID emailDigest;

        @Migration(1)
        void keepClaims(Map<String, Held> kayClaims) {
            Held held = kayClaims.get("email");
            emailDigest = held == null ? null : held.key();
        }

        @Spawn
        public void register(String email) { emailDigest = digest(email); }
    }

    /** Had the trait, but no value. */
    @ActorType
    public static class Guest {
        @Key private long number;

        public long number() { return number; }
    }

    @ActorType(name = "Member")
    public static class ForgetfulMember {
        @Key private long number;

        public long number() { return number; }
    }

    static UUID digest(String email) {
        String text = email.replaceAll("[\\u034F\\u061C\\u180B-\\u180F\\u200B-\\u200F\\u2060\\uFE00-\\uFE0F]", "")
                .replaceAll("[\\x{E0100}-\\x{E01EF}]", "");
        text = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT).replace('ς', 'σ');
        text = Normalizer.normalize(text, Normalizer.Form.NFKC).replaceAll("^[\\s\\p{Z}]+|[\\s\\p{Z}]+$", "");
        try {
            ByteBuffer hash = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256")
                    .digest(("Member.email:" + text).getBytes(StandardCharsets.UTF_8)));
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @AutoClose private StoredDomains domains;
    private Set<String> discardFields = Set.of();

    private void create(Class<?> member) throws IOException {
        Consumer<ActorSystemBuilder> types =
                builder -> builder.actorType(Customer.class).actorType(member).actorType(Guest.class);
        domains = new StoredDomains(types.andThen(builder -> builder.discardFields(discardFields)));
    }

    private void upgrade() throws IOException {
        create(Member.class);
        discardFields = WAITING;
        domains.open(FILE, settings -> settings.discardTypes(TYPES).discardMessages(MESSAGES));
        discardFields = Set.of();
    }

    private <A> Actors<A> all(Class<A> type) {
        return domains.get(0).engine().actors(type);
    }

    private static void assertTaken(String name, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(RefusedException.class,
                refusal -> assertThat(refusal.reason()).isEqualTo(new Taken(name)));
    }

    private void assertThatOwnedValuesAreTaken() {
        for (int i = 0; i < 5; i++) {
            String end = i + "@example.com";
            assertTaken("email", () -> all(Customer.class).of(100L).register("aNN" + end));
            assertTaken("emailDigest", () -> all(Member.class).of(100L).register(" ZOE\u0308" + end));
        }
        assertTaken("email", () -> all(Customer.class).of(100L).register("bob5@example.com"));
        assertTaken("emailDigest", () -> all(Member.class).of(100L).register("οδοσ\u200d.é"));
    }

    @Test
    void ownedValuesStayTakenAndOthersAreFree() throws IOException {
        upgrade();

        assertThatOwnedValuesAreTaken();
        all(Customer.class).of(10L).register("ann5@example.com");
        all(Member.class).of(10L).register("zoë5@example.com");
        assertThat(all(Guest.class).existing(5L).number()).isEqualTo(5);

        domains.advance(Duration.ofMinutes(1));
        List.of(domains.get(0), domains.get(1)).forEach(Domain::crash);
        domains.get(0).resume(0);
        domains.get(1).resume(1);
        assertThatOwnedValuesAreTaken();
    }

    @Test
    void aChangeThatWaitedHasNoEffectAndAKeptRefusalHasItsReason() throws IOException {
        upgrade();
        domains.advance(Duration.ofMinutes(1));

        assertThat(all(Customer.class).existing(0L).email()).isEqualTo("Ann0@example.com");
        all(Customer.class).of(10L).register("bob0@example.com");
        all(Customer.class).existing(1L).move("away", "cy@example.com");
        assertTaken("email", () -> all(Customer.class).existing(0L).move("taken", "ann1@example.com"));
    }

    @Test
    void theRefusalNamesWhatWaited() throws IOException {
        create(Member.class);

        assertThatThrownBy(() -> domains.open(FILE)).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll(MESSAGES.toArray(String[]::new))
                .hasMessageContainingAll("discard-types=KayClaim", "Customer.kayClaimChanges (3 values)",
                        "Customer.kayClaimRetry (3 values)")
                .hasMessageNotContaining("own unique values");
    }

    @Test
    void noSettingFreesTheValues() throws IOException {
        create(ForgetfulMember.class);
        discardFields = Set.of("Member.kayClaims", "Customer.kayClaimChanges", "Customer.kayClaimRetry");

        assertThatThrownBy(() -> domains.open(FILE, settings -> settings.discardTypes(TYPES).discardMessages(MESSAGES)))
                .isInstanceOf(SnapshotException.class)
                .hasMessageStartingWith("Stored instances of Member (3) own unique values")
                .hasMessageContaining("\n    @Migration(1) void keepClaims(Map<String, Held> kayClaims) {}\n");
    }
}
