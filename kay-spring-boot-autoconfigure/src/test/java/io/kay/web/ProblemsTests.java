package io.kay.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.ProblemDetail;

import io.kay.ActorSystemStoppedException;
import io.kay.InboxFullException;
import io.kay.JournalException;
import io.kay.KayException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.internal.reply.FailureSummary;
import io.kay.query.InvalidQueryException;

class ProblemsTests {

    static Stream<KayException> notDone() {
        return Stream.of(new JournalException(""), new InboxFullException(""), new ActorSystemStoppedException(""),
                new RefusedException(""), new NoSuchInstanceException(""));
    }

    @ParameterizedTest
    @MethodSource("notDone")
    void aCallThatMayTakeEffectSaysSoAndInvitesNoRetry(KayException notDone) {
        ProblemDetail inDoubt = Objects.requireNonNull(Problems.of(KayException.inDoubt(notDone)));

        assertThat(Objects.requireNonNull(Problems.of(notDone)).getProperties()).containsEntry("mayTakeEffect", false);
        assertThat(inDoubt.getProperties()).containsEntry("mayTakeEffect", true);
        assertThat(inDoubt.getStatus()).isNotEqualTo(429);
        assertThat(Problems.headers(inDoubt).isEmpty()).isTrue();
    }

    @Test
    void aTransactionWithTooManyCallsTellsItsClient() {
        RuntimeException ofLambda = new IllegalStateException(FailureSummary.CALL_LIMIT + "256 calls");
        KayException ofHandler = FailureSummary.failure("It threw", 0, "Cart", 1, "Checkout", ofLambda);

        assertThat(Stream.of(ofLambda, ofHandler).map(Problems::of)).allSatisfy(problem -> {
            assertThat(problem.getStatus()).isEqualTo(422);
            assertThat(problem.getDetail()).contains("more calls than one transaction");
            assertThat(problem.getProperties()).containsEntry("mayTakeEffect", false);
        });
        assertThat(Problems.of(KayException.inDoubt(ofHandler))).returns(500, ProblemDetail::getStatus);
        assertThat(Problems.of(new IllegalStateException("Another"))).isNull();
    }

    @Test
    void aDatabaseThatIsAwayIsNamedButNotItsAddress() {
        ProblemDetail away = Problems.of(new JournalException("", new SQLException("db:5432 refuses")));

        assertThat(Objects.requireNonNull(away).getDetail()).contains("database").doesNotContain("5432");
        assertThat(Objects.requireNonNull(Problems.of(new JournalException(""))).getDetail())
                .doesNotContain("database");
    }

    @Test
    void aWrongQueryIsABadRequestThatListsOtherFieldsOnlyForAText() {
        InvalidQueryException wrong = new InvalidQueryException("use one of salary", "prize");

        assertThat(Problems.of(wrong)).returns(400, ProblemDetail::getStatus)
                .returns("The query is not valid for the field 'prize'.", ProblemDetail::getDetail);
        assertThat(Problems.of(wrong.at(3))).returns("At position 3: use one of salary", ProblemDetail::getDetail);
    }
}
